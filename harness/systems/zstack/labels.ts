// The labels, headings and paths that Haywire relies on to read ZStack, each with its source.
import type { Target } from '../../target/target.ts'
import { wordingOf, type Wording, type Words } from '../contract/labels.ts'

export { anyOf } from '../contract/labels.ts'

const manual = 'ZStack, high availability of the management VM on shared file systems'
const zstack = 'zstackio/zstack 3.0.0'
const utility = 'zstackio/zstack-utility 3.0.0'
/** An earlier web UI, whose labels match the manual's screenshots. */
const ancestor = 'youyk/zstack-ui, app/i18n/locale-zh-CN.json'
const guide = 'ZStack user guide 3.10, zstack.io/docs/3.10.0/html5-en/a_print_ZStack_User_Guide'

export const words = {
  // the web UI
  account: { is: ['账户', '账户名', '用户名', 'Account', 'Username'], source: `${manual}, 2.1.1.1: 通过账户admin登录` },
  password: { is: ['密码', 'Password'], source: `${ancestor}, "Password"` },
  logIn: { is: ['登录', '登 录', 'Log in', 'Login'], source: `${manual}, 1.2.6.2, figure 8: 登录界面` },
  hardware: { is: ['硬件设施', 'Hardware'], source: `${guide}, "Hardware": it has hosts and storages` },
  hosts: { is: ['物理机', 'Host', 'Hosts'], source: `${ancestor}, "HOST"` },
  primaryStorage: { is: ['主存储', 'Primary Storage'], source: `${ancestor}, "Primary Storage"` },
  backupStorage: {
    is: ['镜像服务器', 'Backup Storage', 'Image Storage'],
    source: `${manual}, 1.2.6.2: 添加镜像服务器时; ${guide}, "Hardware"`,
  },
  resourcePool: {
    is: ['云资源池', 'Resource Pool'],
    source: 'ZStack Cloud user guide, zstack.id/?p=692, "Resource Pool"',
  },
  vmInstances: {
    is: ['云主机', 'VM Instance', 'VM Instances'],
    source: `${manual}, 2.1.2.1, figure 15: 批量停止云主机`,
  },
  settings: { is: ['设置', 'Settings', 'Setting'], source: `${manual}, 2.1.2.1: 进入设置 > 全局设置` },
  globalSettings: {
    is: ['全局设置', 'Global Settings', 'Global Setting'],
    source: `${manual}, 2.1.2.1: 进入设置 > 全局设置`,
  },
  advancedSettings: { is: ['高级设置', 'Advanced Settings', 'Advanced'], source: `${manual}, 2.1.2.1, figure 14` },
  nameColumn: { is: ['名称', 'Name'], source: `${manual}, 2.1.2.1, figure 14` },
  valueColumn: { is: ['值', 'Value'], source: `${manual}, 2.1.2.1, figure 14` },
  edit: { is: ['编辑', 'Edit'], source: `${manual}, 2.1.2.1, figure 14` },
  haSwitch: { is: '云主机高可用全局开关', source: `${manual}, 2.1.2.1, figure 14` },
  hostAddress: {
    is: ['物理机IP', '物理机 IP', 'Host IP'],
    source: `${manual}, 2.1.1.1.1, the table of hosts; ${ancestor}, "Host IP"`,
  },
  urlColumn: { is: 'URL', source: `${manual}, 1.2.6.2: 添加主存储时，URL请输入` },
  stateColumn: { is: ['启用状态', 'State'], source: `${manual}, 2.1.1.1.1, the table of hosts` },
  statusColumn: { is: ['就绪状态', 'Status'], source: `${manual}, 2.1.1.1.1, the table of hosts` },
  enabled: { is: ['启用', 'Enabled'], source: `${manual}, 2.1.1.1.1, the table of hosts` },
  disabled: { is: ['停用', '禁用', 'Disabled'], source: `${ancestor}, "DISABLE"; ${zstack}, conf/i18n.json` },
  preMaintenance: { is: ['预维护', 'PreMaintenance'], source: `${zstack}, conf/i18n.json` },
  maintenance: { is: ['维护模式', 'Maintenance'], source: `${manual}, 2.1.1.1.1, the table of hosts` },
  connected: { is: ['已连接', 'Connected'], source: `${manual}, 2.1.1.1.1, the table of hosts` },
  connecting: { is: ['连接中', 'Connecting'], source: `${manual}, 2.3.1` },
  disconnected: { is: ['失联', '已失联', '未连接', 'Disconnected'], source: `${zstack}, conf/i18n.json` },
  maintain: {
    is: ['维护模式', '进入维护模式', 'Maintenance Mode', 'Enter Maintenance Mode'],
    source: `${manual}, 2.1.1.1.1; ${ancestor}, "HOST_MAINTENANCE"`,
  },
  enable: { is: ['启用', 'Enable'], source: `${manual}, 2.1.2.2` },
  moreActions: {
    is: ['更多操作', 'Actions', 'More Actions'],
    source: 'ZStack ZSphere user guide, en.zstack.io/help/en/zstack_zsphere/user_guide/v4.10.6/8.3.html: click Actions',
  },
  startVm: { is: ['启动', 'Start'], source: `${ancestor}, "INSTANCE_START"` },
  confirm: { is: ['确认', '确定', 'OK'], source: `${ancestor}, "CONFIRM"` },

  // `zsha status`, `zsha status-conf`
  runningOn: { is: 'MN-VM Running On', source: `${manual}, 1.2.6.2 and 3.11` },
  lastStart: { is: 'Last MN-VM Start Record', source: `${manual}, 1.2.6.2 and 3.11` },
  services: { is: 'ZStack HA Services Running On', source: `${manual}, 1.2.6.2 and 3.11` },
  members: { is: 'Consul Members', source: `${manual}, 1.2.6.2 and 3.11` },
  managementAddress: { is: 'Management Node IP', source: `${manual}, 1.2.6.2 and 3.11` },
  publicAddress: { is: 'Public Network IP', source: `${manual}, 1.2.6.2 and 3.11` },
  configuration: { is: 'Configuration', source: `${manual}, 3.11` },
  hostIo: { is: 'Checking Host I/O', source: `${manual}, 1.2.6.2` },
  hostIoWorks: { is: 'done.', source: `${manual}, 1.2.6.2` },
  running: { is: 'running', source: `${manual}, 1.2.6.2 and 3.11` },

  // API and readiness paths
  readyPath: { is: '/zstack/api', source: `${utility}, zstackctl/ctl.py, create_check_mgmt_node_command()` },
  uiReadyPath: { is: '/health', source: `${utility}, zstackctl/ctl.py, 1081` },
  apiPrefix: { is: '/zstack/v1', source: `${zstack}, rest/…/RestConstants.java` },

  // the nodes' packages, as arguments of `rpm -q`
  virtualizationPackages: { is: 'libvirt qemu-kvm-ev qemu-img-ev', source: `${manual}, 1.2.6.1` },

  // log files
  haLogs: { is: '/var/log/z/*.log', source: `${manual}, 1.3.2` },
  agentLog: { is: '/var/log/zstack/zstack-kvmagent.log', source: `${utility}, kvmagent/kdaemon.py` },
} satisfies Words

/** With those that the released type `ZstackWording` does not have. */
export const allWords = {
  ...words,
  // the management VM in `virsh list`
  vmDomain: { is: 'ZStack Management Node VM', source: `${manual}, 1.2.8` },
} satisfies Words

export type ZstackWording = Wording<typeof words>

export function wordingFor(target: Pick<Target, 'words'>): ZstackWording {
  return wordingOf(words, target)
}
