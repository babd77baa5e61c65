// Markup is removed, and what only looks like it stays.
import { describe, expect, test } from 'vitest'
import { withoutMarkup } from '../../../app/import/markup/index.ts'
import { jiraWiki, markdown } from '../../../app/import/markup/marks.ts'

describe.for([
  { name: 'Markdown', markup: markdown },
  { name: 'Jira', markup: jiraWiki },
])('$name', ({ markup }) => {
  test.for([
    'ssh <node> pcs resource move <resource> <target node>',
    'Replace <a> and <table> by names, <img> and <link> by files, and <code> by the PIN',
    'sort <a b; cat x >c',
    'mysql <dump.sql >log 2>&1 && echo a<b',
    '<node id="1">up</node>',
    'echo $((a * b * c)) 2*3*4 2**8 and 2**16',
    'rm *.log /tmp/* /var/*/log/*.txt **/*.bak **/tmp',
    "find -name '*error*'",
    '* * * * * /bin/check',
    'select count(*), max(*) from pg_stat_replication',
    'ha_cluster_stop and __init__ and _private_name',
    '# pcs status',
    'kill -9 1; ls -l -a -- pre- and post-failover',
    'chmod +x a; date +%s; C++ and g++',
    String.raw`dir \\server\share\_old C:\new; grep '10\.0\|a'`,
    "docker inspect -f {{.State.Pid}} '{{json .}}' {{ name }} ${color} {a,b}",
    'Promoted: [ fw-a ] [a|b] list[0](x) [::1]:80',
    'curl "http://vip/?a=1&copy=2&lt=3"',
    'ps | grep x || true',
    'pcs status\n|| exit 1',
    "<interface><link state='down'/><meta name='x'/></interface>",
    'pid=`pidof x`',
    'It works! See a.png!',
    'two  spaces',
  ])('%s stays', text => {
    expect(withoutMarkup({ text }, markup).text).toBe(text)
  })

  test.for<[string, string]>([
    ['<div>a&nbsp;&amp; b</div><div>c<br/>&lt;b&gt;d&lt;/b&gt; <node></div>', 'a & b\nc\n<b>d</b> <node>'],
    [
      '<ol start="3">\n<li><p>a</p><ol><li>x</li></ol></li>\n<li>b<ul><li>y</li></ul></li></ol>',
      '3. a\na) x\n4. b\n• y',
    ],
    [
      '<table><tr><th>a</th><th><p>b</p></th></tr><tr><td>1</td><td>10<sup>3</sup></td></tr></table>',
      'a | b\n1 | 10^3',
    ],
    ['<a href="https://vip/_a_">Open</a> <code>grep *a* x</code>', 'Open (https://vip/_a_) grep *a* x'],
    ['**a b**, *c* (_d_) ***e*** *_f_*.', 'a b, c (d) e f.'],
    ['<link rel="a"><span font: "A B";">a</span>', 'a'],
    ['点击**保存**按钮', '点击保存按钮'],
    [String.raw`ha\_status \*a\* \[x\]`, 'ha_status *a* [x]'],
    ['| a | b |\n|---|:-:|\n| 1 | 2 |', 'a | b\n1 | 2'],
  ])('%j', ([text, plain]) => {
    expect(withoutMarkup({ text }, markup).text).toBe(plain)
  })
})

test.for<[string, string]>([
  ['Run `grep *a* <b>x</b>` and\n```sh\n## a\n**b**\n```', 'Run grep *a* <b>x</b> and\n## a\n**b**'],
  [
    '## Title\n[Open](https://vip/a_b "tip") <https://vip/> __Big one__',
    'Title\nOpen (https://vip/a_b) https://vip/ Big one',
  ],
  ['|||:Node|:State\n|| a | up', 'Node | State\na | up'],
])('Markdown: %j', ([text, plain]) => {
  expect(withoutMarkup({ text }, markdown).text).toBe(plain)
})

test.for<[string, string]>([
  ['Run {{grep *a* x}} and {code:bash}# a\n# *b*{code}', 'Run grep *a* x and\n# a\n# *b*'],
  ['h2. Title\n{color:red}+a+{color} \\\\ {*}b{*}c {{{}d{}}}', 'Title\na\nbc d'],
  ['[Open|https://vip/] [https://a/] [https://b/|https://b/|smart-link]', 'Open (https://vip/) https://a/ https://b/'],
  ['# Stop\n## now\n# Start', '1. Stop\n• now\n2. Start'],
  ['||Node||State||\n|a|up|', 'Node | State\na | up'],
  ['kill `pidof x`', 'kill `pidof x`'],
])('Jira: %j', ([text, plain]) => {
  expect(withoutMarkup({ text }, jiraWiki).text).toBe(plain)
})

test.for(['Wait -30- 60 s !a.png|width=9!', '<p>Wait <s>30</s> 60 s<img src="a.png"></p>'])(
  '%j loses two things',
  text => {
    expect(withoutMarkup({ text }, jiraWiki)).toEqual({ text: 'Wait 60 s', removed: '30', extra: 'a picture' })
  },
)
