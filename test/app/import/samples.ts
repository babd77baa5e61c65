// Exports of test management tools, written for these tests in the shape of real ones, with the cases that they hold.
export interface Sample {
  name: string
  rows: string[][]
  cases: string[]
  /** the numbers of the rows that are left out */
  leftOut?: number[]
}

/** A row whose cells are separated by semicolons. */
const row = (cells: string): string[] => cells.split(';')

const xraySteps = JSON.stringify([
  { id: 9, index: 1, fields: { Action: 'Run {{halt}}', Data: 'node-1', 'Expected Result': '*Down*', Site: 'A' } },
  { id: 8, index: 2, fields: { Action: 'Start\r\nit', Data: '', 'Expected Result': 'Up' }, attachments: [] },
])
const qaseHeader = 'title;description;preconditions;steps_type;steps_actions;steps_result;steps_data;suite;parameters'
const testRailHeader = row(
  'ID;Title;Expected Result;Goals;Mission;Preconditions;Section Hierarchy;Steps;Steps;' +
    'Steps (Additional Info);Steps (Expected Result);Steps (Step)',
)
const executionsHeader = row(
  'ExecutionId;CycleName;Issue Key;Test Summary;Priority;ExecutionStatus;StepId;OrderId;Step;Test Data;' +
    'Expected Result;Step Result',
)

export const samples: Sample[] = [
  {
    name: 'Xray, with a row for each step',
    rows: [
      row('Issue Id;Issue key;Issue type;Test Summary;Action;Data;Result;Precondition;Description;Gherkin definition'),
      row('1;;precondition;Both nodes run'),
      row('2;;precondition;Needed by none'),
      row('5;;testset;Failover'),
      [...row('7;;test;Loss;Power off;node-1;The standby *serves*'), '1;HA-9', 'Why'],
      row('7;;;;Start;node-1;It joins'),
      row('3;HA-12;test;Cut;Unplug;eth1'),
      row('3;;;;Wait;;No outage'),
      row('4;;test;Outline;;;;;;When <node> stops\n| node |\n| *a* |'),
    ],
    cases: [
      '7 | Loss | given Both nodes run\nHA-9 | Power off\n(node-1) => The standby serves | Start\n(node-1) => It joins',
      'HA-12 | Cut | Unplug\n(eth1) | Wait => No outage',
      '4 | Outline | When <node> stops\n| node |\n| *a* |?',
    ],
    leftOut: [3, 4],
  },
  {
    name: 'Xray Server, with a row for each step',
    rows: [
      row('TCID;Test Summary;Component;Component;Step;Data;Result'),
      row('2;Loss;A;B;Stop;;Down'),
      row('2;;;;Start'),
    ],
    cases: ['2 | Loss | Stop => Down | Start'],
  },
  {
    name: 'Xray, as Jira exports its issues with all fields',
    rows: [
      [
        ...row('Summary;Issue key;Issue id;Issue Type;Description;Custom field (Manual Test Steps)'),
        ...Array.from({ length: 300 }, (_, index) => `Custom field (Field ${index})`),
        'Custom field (Pre-Conditions association with a Test)',
        'Custom field (Conditions)',
      ],
      [...row('Loss;HA-2;10002;Test;'), xraySteps, ...row(';'.repeat(299)), 'HA-1'],
      [...row('Healthy;HA-1;10001;Pre-Condition;;'), ...row(';'.repeat(300)), 'No _alarms_'],
      [...row('Cut;HA-3;10003;Test;'), '[{"index":1,"step":"Pull","data":"eth1","result":"Alarm"}]'],
      row('Licence;HA-4;10004;Test;Compare the *licences*;[]'),
      row('As an operator;HA-5;10005;Story;I want HA'),
    ],
    cases: [
      'HA-2 | Loss | given Healthy\nNo alarms | Run halt\n(node-1\nSite: A) => Down | Start\nit => Up',
      'HA-3 | Cut | Pull\n(eth1) => Alarm',
      'HA-4 | Licence | Compare the licences?',
    ],
    leftOut: [6],
  },
  {
    name: 'Qase V2',
    rows: [
      row(`v2.id;${qaseHeader}`),
      row(';;;;;;;;Failover'),
      [
        ...row('2;Loss;;**Both** run;classic'),
        String.raw`1. "Click \"Off\""` + '\n' + String.raw`2. "Open:\n1. C:\\new\n2. caf\u00e9"` + '\n',
        '1. ""\n2. "It is active"\n',
        '1. "node-1"\n2. ""\n',
      ],
      row(';;;;;;;;Network'),
      row('1;Cut;;;gherkin;1. When "eth1" is cut\n2. Then it serves;1. ""\n2. "";1. ""\n2. "";;link:eth1'),
      row('5;Nested;;;classic;1. "Stop"\n\t1.1. "Wait"\n2. "Start";1. ""\n\t1.1. "Down"\n2. "Up"'),
      row(';Edited;;;classic;1. "Click "Off""\n2. "Open D:\\logs";1. "1. Down\n2. Quiet"\n2. ""'),
      row(';Edited;Only a description'),
    ],
    cases: [
      '2 | Loss | given Both run | Click "Off"\n(node-1) | Open:\n1. C:\\new\n2. café => It is active',
      '1 | Cut | When "eth1" is cut\n(link:eth1) | Then it serves?',
      '5 | Nested | Stop | Wait => Down | Start => Up',
      'no-id-4 | Edited | Click "Off" => 1. Down\n2. Quiet | Open D:\\logs',
      'no-id-5 | Edited | Only a description?',
    ],
    leftOut: [2, 4],
  },
  {
    name: 'Qase V1',
    rows: [
      row(`id;${qaseHeader}`),
      row('8;Loss;;;classic;1. Stop\n2. Open C:\\new;1. "Active" becomes "Down";2. node-2'),
    ],
    cases: ['8 | Loss | Stop => "Active" becomes "Down" | Open C:\\new\n(node-2)'],
  },
  {
    name: 'Zephyr Scale',
    rows: [
      [
        ...row('Key;Name;Precondition;Objective;Priority'),
        ...['Step', 'Test Data', 'Expected Result'].map(name => `Test Script (Step-by-Step) - ${name}`),
        ...row('Test Script (Plain Text);Test Script (BDD)'),
      ],
      row('HA-T9;Loss;<p>Both run</p>;Why;High;Stop:<br>1. a<br>2. b;node-1;**Down**'),
      row(';;;;;Start;;Up'),
      row('HA-T2;Cut;;;Low;;;;1. Pull\n2. Plug'),
      row('HA-T3;Outline;;;Low;;;;;When <node> stops\nThen it serves'),
      row('HA-T4;Licence;;;Low'),
    ],
    cases: [
      'HA-T9 | Loss | given Both run | Stop:\n1. a\n2. b\n(node-1) => Down | Start => Up',
      'HA-T2 | Cut | Pull | Plug?',
      'HA-T3 | Outline | When <node> stops\nThen it serves?',
      'HA-T4 | Licence | Licence?',
    ],
  },
  {
    name: 'Zephyr Squad, with its tests',
    rows: [
      row('issuekey;Summary;TestStep;Test Data;Test Result;Issue Type;Description'),
      row('HA-7;Loss;Open [the page|https://vip/];admin;+Active+;Test;Why'),
      row(';;Stop;;Down'),
    ],
    cases: ['HA-7 | Loss | Open the page (https://vip/)\n(admin) => Active | Stop => Down'],
  },
  {
    name: 'Zephyr Squad, with its executions',
    rows: [
      executionsHeader,
      row('e1;1;HA-7;Loss;High;PASS;s1;1;Stop;node-1;Down;PASS'),
      row('e1;1;HA-7;Loss;High;PASS;s2;2;Start;;Up;PASS'),
      row('e2;1;HA-3;Cut;Low;FAIL;s3;1;Pull;;Alarm;PASS'),
      row('s4;2;Plug;eth1;Quiet;FAIL'),
      row('e3;2;HA-3;Cut;Low;PASS;s3;1;Pull;;Alarm;PASS'),
    ],
    cases: [
      'HA-7 | Loss | Stop\n(node-1) => Down | Start => Up',
      'HA-3 | Cut | Pull => Alarm | Plug\n(eth1) => Quiet',
      'HA-3~2 | Cut | Pull => Alarm',
    ],
  },
  {
    name: 'TestRail, with all steps in one row',
    rows: [
      testRailHeader,
      [
        ...row('C9;Loss;;;;<div>Both run</div>;HA'),
        'Stop\nit\nExpected Result:\n\nDown\nand quiet\nStart\nExpected Result:\nUp',
        ...row(';;Down\nand quiet\nUp;Stop\nit\nStart'),
      ],
      row('C2;Cut;No loss;;;;HA;;;1. \n2. eth1;1. <p>Alarm</p>\n2. ;1. <p>Pull</p>\n2. <p>Plug</p>'),
      row('C3;Text;Both are **up**;;;;HA;;<ol><li>Stop</li><li>Start</li></ol>'),
      row('C4;Explore;;No outage;Try the GUI;;HA'),
    ],
    cases: [
      'C9 | Loss | given Both run | Stop\nit => Down\nand quiet | Start => Up',
      'C2 | Cut | Pull => Alarm | Plug\n(eth1) | No loss?',
      'C3 | Text | Stop | Start | Both are up?',
      'C4 | Explore | Try the GUI => No outage',
    ],
  },
  {
    name: 'TestRail, with labelled steps',
    rows: [
      row('Title;Expected Result;Section Depth;Steps;Steps (Expected Result)'),
      [
        ...row('Loss;No loss;1'),
        'Step Description:\n1. Log in\n2. Stop\n\nExpected Result:\n<ul><li>Down</li></ul>\nStep Description:\nStart',
        '1. <ul><li>Down</li></ul>\n2. ',
      ],
    ],
    cases: ['1 | Loss | 1. Log in\n2. Stop => • Down | Start | No loss?'],
  },
  {
    name: 'TestRail, with a row for each step',
    rows: [
      testRailHeader,
      row('C9;Loss;;;;;HA;1. Stop\nExpected Result:\nDown\n2. Start;;node-1;Down;Stop'),
      row(';;;;;;;;;;Up;Start'),
      row('C2;Cut;Alarm;;;;HA;Pull'),
      row(';;Quiet;;;;;Plug'),
    ],
    cases: ['C9 | Loss | Stop\n(node-1) => Down | Start => Up', 'C2 | Cut | Pull => Alarm | Plug => Quiet'],
  },
  {
    name: 'TestRail, with the tests of a run and a field of the project',
    rows: [
      row('ID;Title;Case ID;Status;Test Data;Steps Separated (Expected Result);Steps Separated (Step)'),
      row('T40;Loss;C9;Passed;node-1;Down;Stop'),
    ],
    cases: ['C9 | Loss | Stop\n(node-1) => Down'],
  },
  {
    name: 'PractiTest',
    rows: [
      row('id;Name;Description;Preconditions;Scenario;Step name;Step description;Step expected_results;Step position'),
      row('4;Loss;Why;*Both* run;;Power;Stop the node;It is **down**;1'),
      row(';;;;;;;;2'),
      row(';;;;;Start;Start it;Up;3'),
      row('2;Licence;Compare them;;; ; ; ; '),
    ],
    cases: [
      '4 | Loss | given Both run | Power\nStop the node => It is down | Start it => Up',
      '2 | Licence | Compare them?',
    ],
    leftOut: [3],
  },
  {
    name: "a person's sheet with the headings of a tool",
    rows: [
      row('Acceptance'),
      row('No.;Summary;Step;Step description;Data;Expected Result;Result'),
      row(';Power'),
      row('1;Loss;1;Stop;;Down;Pass'),
      row(';;2;Start;;Up;Pass'),
    ],
    cases: ['1 | Loss | Stop => Down | Start => Up'],
    leftOut: [3],
  },
]
