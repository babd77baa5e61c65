// An appliance's GUI in Ant Design.
import { CheckCircleFilled, CloseCircleFilled, DeleteOutlined } from '@ant-design/icons'
import { Badge, Button, Card, Checkbox, Descriptions, Form, Input, List, Modal, Popconfirm } from 'antd'
import { Select, Statistic, Steps, Switch, Table, Tag } from 'antd'
import { useEffect, useState } from 'react'
import { createRoot } from 'react-dom/client'
import { data, hosts, nodesOn, path, roles, send } from './api.js'

const isUp = state => state === 'Online'
const optionsOf = labels => labels.map((label, value) => ({ label, value }))
const icon = state =>
  isUp(state) ? (
    <CheckCircleFilled title={state} style={{ color: '#52c41a' }} />
  ) : (
    <CloseCircleFilled title={state} style={{ color: '#ff4d4f' }} />
  )

const columns = [
  { title: 'Name', dataIndex: 'name', fixed: 'left', width: 160, sorter: (a, b) => a.name.localeCompare(b.name) },
  {
    title: 'Health',
    children: [
      {
        title: 'State',
        dataIndex: 'state',
        filters: [{ text: 'Online', value: 'Online' }],
        render: state => <Tag color={isUp(state) ? 'success' : 'error'}>{state}</Tag>,
      },
      { title: 'Link', dataIndex: 'state', render: state => <Badge status={isUp(state) ? 'success' : 'error'} /> },
      { title: 'Sync', dataIndex: 'state', render: icon },
    ],
  },
  { title: 'Maintenance', render: ({ name }) => <Switch onChange={() => send({ maintain: name })} /> },
  {
    title: 'Actions',
    fixed: 'right',
    width: 200,
    render: ({ name }) => (
      <>
        <Button type="link" onClick={() => send({ restart: name })}>
          Restart
        </Button>
        <Popconfirm title={`Delete ${name}?`} okText="Yes" onConfirm={() => send({ delete: name })}>
          <Button danger icon={<DeleteOutlined />} aria-label="Delete" />
        </Popconfirm>
      </>
    ),
  },
]

function Nodes(props) {
  return (
    <Card title="Nodes">
      <Table rowKey="name" columns={columns} dataSource={data.nodes} scroll={{ x: 1600, y: 300 }} {...props} />
    </Card>
  )
}

function FromServer() {
  const [[current, rows], show] = useState([data.firstPage])
  useEffect(() => void nodesOn(current).then(loaded => show([current, loaded])), [current])
  const pagination = {
    current,
    pageSize: 5,
    total: data.total,
    showTotal: total => `Total ${total} items`,
    onChange: page => show([page]),
  }
  return <Nodes dataSource={rows} loading={!rows} pagination={pagination} />
}

function Details() {
  const kinds = [{}, { bordered: true }, { bordered: true, layout: 'vertical' }]
  return (
    <>
      {kinds.map((kind, index) => {
        const { name, state } = data.nodes[index]
        const items = [
          { label: 'Role', children: index === 0 ? 'Primary' : 'Standby' },
          { label: 'State', children: <Badge status={isUp(state) ? 'success' : 'error'} text={state} /> },
          { label: 'Version', children: '2.4' },
        ]
        return <Descriptions key={name} title={name} column={2} items={items} {...kind} />
      })}
      <Statistic title="Sessions" value={1280} />
      <Card title="Peers">
        <List
          dataSource={data.nodes}
          pagination={{ pageSize: 5 }}
          renderItem={({ name, state }) => (
            <List.Item
              actions={[
                <a key="restart" onClick={() => send({ restart: name })}>
                  Restart
                </a>,
              ]}
            >
              <List.Item.Meta title={name} description={state} />
            </List.Item>
          )}
        />
      </Card>
    </>
  )
}

function User() {
  const [values, ask] = useState()
  const save = ({ name, role, groups = [], host, backup, isEnabled = false, isAudited = false }) =>
    ask({
      name,
      role: roles[role],
      groups: groups.map(one => roles[one]),
      host: hosts[host],
      backup: hosts[backup],
      isEnabled,
      isAudited,
    })
  return (
    <Form layout="vertical" onFinish={save} initialValues={{ role: 0 }}>
      <Form.Item label="Name" name="name" required>
        <Input />
      </Form.Item>
      <Form.Item label="Role" name="role">
        <Select options={optionsOf(roles)} />
      </Form.Item>
      <Form.Item label="Groups" name="groups">
        <Select mode="multiple" showSearch={{ optionFilterProp: 'label' }} options={optionsOf(roles)} />
      </Form.Item>
      <Form.Item label="Host" name="host">
        <Select showSearch={{ optionFilterProp: 'label' }} placeholder="Choose" options={optionsOf(hosts)} />
      </Form.Item>
      <Form.Item label="Backup" name="backup">
        <Select options={optionsOf(hosts)} />
      </Form.Item>
      <Form.Item label="Enabled" name="isEnabled">
        <Switch />
      </Form.Item>
      <Form.Item name="isAudited" valuePropName="checked">
        <Checkbox>Audited</Checkbox>
      </Form.Item>
      <Button htmlType="submit">保存</Button>
      <Modal open={Boolean(values)} title="Save the user?" okText="确定" onOk={() => send(values).then(() => ask())} />
    </Form>
  )
}

const pages = {
  nodes: (
    <Nodes
      rowSelection={{}}
      pagination={{ pageSize: 5 }}
      expandable={{
        defaultExpandedRowKeys: ['node-1'],
        expandedRowRender: () => <Descriptions items={[{ label: 'Serial', children: 'A17' }]} />,
      }}
    />
  ),
  server: <FromServer />,
  virtual: <Nodes virtual pagination={false} />,
  loading: <Nodes dataSource={[]} loading />,
  details: <Details />,
  user: <User />,
  wizard: (
    <>
      <Steps current={0} items={[{ title: 'Choose' }, { title: 'Erase' }]} />
      <Nodes pagination={false} />
      <Button onClick={() => send({ erase: true })}>Next</Button>
    </>
  ),
}

createRoot(document.querySelector('#app')).render(pages[path])
