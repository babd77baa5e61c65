// An appliance's GUI in PatternFly.
import { Button, Card, CardBody, CardTitle, Checkbox, DataList, DataListAction } from '@patternfly/react-core'
import { DataListCell, DataListItem, DataListItemCells, DataListItemRow, DescriptionList } from '@patternfly/react-core'
import { DescriptionListDescription, DescriptionListGroup, DescriptionListTerm } from '@patternfly/react-core'
import { EmptyState, Form, FormGroup, Icon, Label, Modal, ModalFooter, ModalHeader } from '@patternfly/react-core'
import { Pagination, Spinner, Switch, TextInput, Toolbar, ToolbarContent, ToolbarItem } from '@patternfly/react-core'
import { Wizard, WizardStep } from '@patternfly/react-core'
import { ExpandableRowContent, Table, Tbody, Td, Th, Thead, Tr } from '@patternfly/react-table'
import { CheckboxSelect, SimpleSelect, TypeaheadSelect } from '@patternfly/react-templates'
import { useEffect, useState } from 'react'
import { createRoot } from 'react-dom/client'
import { data, hosts, nodesOn, path, roles, send } from './api.js'

const statusOf = state => (state === 'Online' ? 'success' : 'danger')
const optionsOf = (labels, chosen) => labels.map(value => ({ value, content: value, selected: value === chosen }))
const dot = (
  <svg className="pf-v6-svg" viewBox="0 0 2 2" fill="currentColor" aria-hidden role="img" width="1em" height="1em">
    <circle cx="1" cy="1" r="1" />
  </svg>
)

function Titled({ title, children }) {
  return (
    <Card>
      <CardTitle>{title}</CardTitle>
      <CardBody>{children}</CardBody>
    </Card>
  )
}

function Confirmed({ question, answer, action, close }) {
  return (
    <Modal isOpen={Boolean(action)} variant="small" onClose={close} aria-label={question}>
      <ModalHeader title={question} />
      <ModalFooter>
        <Button onClick={() => send(action).then(close)}>{answer}</Button>
      </ModalFooter>
    </Modal>
  )
}

function Fields({ fields }) {
  return (
    <DescriptionList columnModifier={{ default: '2Col' }}>
      {Object.entries(fields).map(([term, value]) => (
        <DescriptionListGroup key={term}>
          <DescriptionListTerm>{term}</DescriptionListTerm>
          <DescriptionListDescription>{value}</DescriptionListDescription>
        </DescriptionListGroup>
      ))}
    </DescriptionList>
  )
}

function Node({ name, state, index, ask }) {
  const [isSelected, select] = useState(false)
  const [isMaintained, maintain] = useState(false)
  const isExpanded = name === 'node-1'
  return (
    <Tbody isExpanded={isExpanded}>
      <Tr>
        <Td expand={{ rowIndex: index, isExpanded, onToggle: () => undefined }} />
        <Td select={{ rowIndex: index, isSelected, onSelect: () => select(!isSelected) }} />
        <Td dataLabel="Name">{name}</Td>
        <Td dataLabel="State">
          <Label status={statusOf(state)}>{state}</Label>
        </Td>
        <Td dataLabel="Link">
          <Icon status={statusOf(state)}>{dot}</Icon>
        </Td>
        <Td dataLabel="Sync">
          <Icon status={statusOf(state)} title={state}>
            {dot}
          </Icon>
        </Td>
        <Td dataLabel="Maintenance">
          <Switch
            aria-label="Maintenance"
            isChecked={isMaintained}
            onChange={() => void send({ maintain: name }).then(() => maintain(true))}
          />
        </Td>
        <Td dataLabel="Actions">
          <Button variant="link" onClick={() => send({ restart: name })}>
            Restart
          </Button>
          <Button variant="danger" onClick={() => ask({ delete: name })}>
            Delete
          </Button>
        </Td>
      </Tr>
      <Tr isExpanded={isExpanded}>
        <Td colSpan={2} />
        <Td colSpan={6}>
          <ExpandableRowContent>
            <Fields fields={{ Serial: 'A17' }} />
          </ExpandableRowContent>
        </Td>
      </Tr>
    </Tbody>
  )
}

function Nodes({ rows, pager }) {
  const [action, ask] = useState()
  return (
    <Titled title="Nodes">
      <Toolbar>
        <ToolbarContent>
          <ToolbarItem variant="pagination">{pager && <Pagination isCompact {...pager} />}</ToolbarItem>
        </ToolbarContent>
      </Toolbar>
      <Table isStriped variant="compact">
        <Thead hasNestedHeader>
          <Tr>
            <Th rowSpan={2} screenReaderText="Row expansion" />
            <Th rowSpan={2} select={{ isSelected: false, onSelect: () => undefined }} aria-label="Row selection" />
            <Th rowSpan={2} sort={{ sortBy: {}, columnIndex: 0 }}>
              Name
            </Th>
            <Th colSpan={3}>Health</Th>
            <Th rowSpan={2}>Maintenance</Th>
            <Th rowSpan={2}>Actions</Th>
          </Tr>
          <Tr>
            <Th isSubheader>State</Th>
            <Th isSubheader>Link</Th>
            <Th isSubheader>Sync</Th>
          </Tr>
        </Thead>
        {rows?.map((row, index) => (
          <Node key={row.name} {...row} index={index} ask={ask} />
        ))}
        {!rows?.length && (
          <Tbody>
            <Tr>
              <Td colSpan={8}>{rows ? <EmptyState titleText="No results found" headingLevel="h2" /> : <Spinner />}</Td>
            </Tr>
          </Tbody>
        )}
      </Table>
      {pager && <Pagination variant="bottom" {...pager} />}
      <Confirmed question="Delete the node?" answer="Yes" action={action} close={() => ask()} />
    </Titled>
  )
}

function usePager(itemCount, first = 1) {
  const [page, turn] = useState(first)
  const pager = { itemCount, page, perPage: 5, onSetPage: (_, to) => turn(to) }
  return [pager, data.nodes.slice(5 * page - 5, 5 * page)]
}

function Paged() {
  const [pager, rows] = usePager(data.nodes.length)
  return <Nodes rows={rows} pager={pager} />
}

function FromServer() {
  const [pager] = usePager(data.total, data.firstPage)
  const [loaded, show] = useState({})
  useEffect(() => void nodesOn(pager.page).then(rows => show({ [pager.page]: rows })), [pager.page])
  return <Nodes rows={loaded[pager.page]} pager={pager} />
}

function Details() {
  const [pager, rows] = usePager(data.nodes.length)
  return (
    <>
      {data.nodes.slice(0, 3).map(({ name, state }, index) => {
        const State = <Label status={statusOf(state)}>{state}</Label>
        return (
          <Titled key={name} title={name}>
            <Fields fields={{ Role: index === 0 ? 'Primary' : 'Standby', State, Version: '2.4' }} />
          </Titled>
        )
      })}
      <Fields fields={{ Sessions: '1,280' }} />
      <Titled title="Peers">
        <DataList aria-label="Peers">
          {rows.map(({ name, state }) => (
            <DataListItem key={name}>
              <DataListItemRow>
                <DataListItemCells
                  dataListCells={[name, state].map(text => (
                    <DataListCell key={text}>{text}</DataListCell>
                  ))}
                />
                <DataListAction>
                  <Button onClick={() => send({ restart: name })}>Restart</Button>
                </DataListAction>
              </DataListItemRow>
            </DataListItem>
          ))}
        </DataList>
        <Pagination variant="bottom" {...pager} />
      </Titled>
    </>
  )
}

const lists = { roles: optionsOf(roles, roles[0]), groups: optionsOf(roles), hosts: optionsOf(hosts) }

function User() {
  const [user, update] = useState({ role: roles[0], groups: [], isEnabled: false, isAudited: false })
  const [action, ask] = useState()
  const set = key => (_, value) => update({ ...user, [key]: value })
  const toggle = (_, group) =>
    update({ ...user, groups: [...new Set(user.groups).symmetricDifference(new Set([group]))] })
  return (
    <Form>
      <FormGroup label="Name" fieldId="name" isRequired>
        <TextInput id="name" value={user.name ?? ''} onChange={set('name')} />
      </FormGroup>
      <FormGroup label="Role" fieldId="role">
        <SimpleSelect toggleProps={{ id: 'role' }} initialOptions={lists.roles} onSelect={set('role')} />
      </FormGroup>
      <FormGroup label="Groups">
        <CheckboxSelect initialOptions={lists.groups} toggleContent="Choose" onSelect={toggle} />
      </FormGroup>
      <FormGroup label="Host">
        <TypeaheadSelect isScrollable initialOptions={lists.hosts} onSelect={set('host')} />
      </FormGroup>
      <FormGroup label="Backup">
        <SimpleSelect isScrollable initialOptions={lists.hosts} onSelect={set('backup')} />
      </FormGroup>
      <Switch label="Enabled" isChecked={user.isEnabled} onChange={set('isEnabled')} />
      <Checkbox id="audited" label="Audited" isChecked={user.isAudited} onChange={set('isAudited')} />
      <Button onClick={() => ask(user)}>保存</Button>
      <Confirmed question="Save the user?" answer="确定" action={action} close={() => ask()} />
    </Form>
  )
}

const pages = {
  nodes: <Paged />,
  server: <FromServer />,
  loading: <Nodes />,
  details: <Details />,
  user: <User />,
  wizard: (
    <Wizard onStepChange={() => send({ erase: true })}>
      <WizardStep id="choose" name="Choose">
        <Nodes rows={data.nodes} />
      </WizardStep>
      <WizardStep id="erase" name="Erase" />
    </Wizard>
  ),
}

createRoot(document.querySelector('#app')).render(pages[path])
