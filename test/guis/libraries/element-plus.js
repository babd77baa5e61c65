// An appliance's GUI in Element Plus.
import ElementPlus, { ElMessageBox } from 'element-plus'
import { createApp, reactive, ref, watchEffect } from 'vue/dist/vue.esm-bundler.js'
import { data, hosts, nodesOn, path, roles, send } from './api.js'

const table = (attributes, before = '', after = '') => `
  <el-card header="Nodes">
    <el-table row-key="name" max-height="300" stripe ${attributes}>
      ${before}
      <el-table-column prop="name" label="Name" fixed sortable width="160" />
      <el-table-column label="Health">
        <el-table-column label="State" width="400" :filters="[{ text: 'Online', value: 'Online' }]" #default="{ row }">
          <el-tag :type="typeOf(row)">{{ row.state }}</el-tag>
        </el-table-column>
        <el-table-column label="Link" width="400" #default="{ row }">
          <el-badge is-dot :type="typeOf(row)" />
        </el-table-column>
        <el-table-column label="Sync" width="300" #default="{ row }">
          <el-icon :title="row.state" :color="'var(--el-color-' + typeOf(row) + ')'">
            <svg viewBox="0 0 2 2"><circle cx="1" cy="1" r="1" fill="currentColor" /></svg>
          </el-icon>
        </el-table-column>
      </el-table-column>
      <el-table-column label="Maintenance" width="200" #default="{ row }">
        <el-switch v-model="maintained[row.name]" @click="send({ maintain: row.name })" />
      </el-table-column>
      <el-table-column label="Actions" fixed="right" width="200" #default="{ row }">
        <el-button link type="primary" @click="send({ restart: row.name })">Restart</el-button>
        <el-popconfirm :title="'Delete ' + row.name + '?'" @confirm="send({ delete: row.name })">
          <template #reference><el-button link type="danger">Delete</el-button></template>
        </el-popconfirm>
      </el-table-column>
    </el-table>
    ${after}
  </el-card>`

const pager = (layout, total) =>
  `<el-pagination v-model:current-page="page" :page-size="5" :total="${total}" layout="${layout}" />`
const options = list => `<el-option v-for="one in ${list}" :key="one" :label="one" :value="one" />`
const onPage = 'data.nodes.slice(5 * page - 5, 5 * page)'

const pages = {
  nodes: table(
    `:data="${onPage}" :expand-row-keys="['node-1']"`,
    `<el-table-column type="selection" />
     <el-table-column type="expand">
       <el-descriptions><el-descriptions-item label="Serial">A17</el-descriptions-item></el-descriptions>
     </el-table-column>`,
    pager('prev, pager, next', 'data.nodes.length'),
  ),
  server: table(':data="loaded ?? []" v-loading="!loaded"', '', pager('total, prev, next, jumper', 'data.total')),
  virtual: `<h2>Nodes</h2><el-table-v2 :columns="columns" :data="data.nodes" :width="700" :height="300" />`,
  loading: table(':data="[]" v-loading="true"'),
  details: `
    <el-descriptions v-for="(kind, index) in [{}, { border: true }, { border: true, direction: 'vertical' }]"
      :title="data.nodes[index].name" :column="2" v-bind="kind">
      <el-descriptions-item label="Role">{{ index === 0 ? 'Primary' : 'Standby' }}</el-descriptions-item>
      <el-descriptions-item label="State">
        <el-tag :type="typeOf(data.nodes[index])">{{ data.nodes[index].state }}</el-tag>
      </el-descriptions-item>
      <el-descriptions-item label="Version">2.4</el-descriptions-item>
    </el-descriptions>
    <el-statistic title="Sessions" :value="1280" />
    <el-card header="Peers">
      <ul>
        <li v-for="row in ${onPage}">
          <el-space>
            <el-text>{{ row.name }}</el-text>
            <el-tag :type="typeOf(row)">{{ row.state }}</el-tag>
            <el-button @click="send({ restart: row.name })">Restart</el-button>
          </el-space>
        </li>
      </ul>
      ${pager('prev, next', 'data.nodes.length')}
    </el-card>`,
  user: `
    <el-form label-width="120px">
      <el-form-item label="Name" required><el-input v-model="user.name" /></el-form-item>
      <el-form-item label="Role"><el-select v-model="user.role">${options('roles')}</el-select></el-form-item>
      <el-form-item label="Groups">
        <el-select v-model="user.groups" multiple>${options('roles')}</el-select>
      </el-form-item>
      <el-form-item label="Host">
        <el-select v-model="user.host" filterable>${options('hosts')}</el-select>
      </el-form-item>
      <el-form-item label="Backup">
        <el-select-v2 v-model="user.backup" :options="hosts.map(value => ({ value, label: value }))" />
      </el-form-item>
      <el-form-item label="Enabled"><el-switch v-model="user.isEnabled" /></el-form-item>
      <el-form-item><el-checkbox v-model="user.isAudited">Audited</el-checkbox></el-form-item>
      <el-button auto-insert-space @click="save">保存</el-button>
    </el-form>`,
  wizard: `
    <el-steps :active="0"><el-step title="Choose" /><el-step title="Erase" /></el-steps>
    ${table(':data="data.nodes"', '', '<el-button @click="send({ erase: true })">Next</el-button>')}`,
}

function setup() {
  const [page, loaded] = [ref(path === 'server' ? data.firstPage : 1), ref()]
  const user = reactive({ role: roles[0], groups: [], isEnabled: false, isAudited: false })
  if (path === 'server')
    watchEffect(async () => {
      loaded.value = undefined
      loaded.value = await nodesOn(page.value)
    })
  return {
    data,
    hosts,
    roles,
    send,
    page,
    loaded,
    user,
    maintained: reactive({}),
    columns: ['Name', 'State'].map(title => ({ title, key: title, dataKey: title.toLowerCase(), width: 200 })),
    typeOf: ({ state }) => (state === 'Online' ? 'success' : 'danger'),
    save: () => ElMessageBox.confirm('Save the user?', { confirmButtonText: '确定' }).then(() => send(user)),
  }
}

createApp({ template: pages[path], setup }).use(ElementPlus).mount('#app')
