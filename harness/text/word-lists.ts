// Every list of words by which Haywire guesses what a user's command, console or page means.
//
// The lists are frozen. No list has every wording, and each new word misreads some healthy output. If a check gets a
// wrong answer, it needs a selector that reads the value exactly, and an action needs a proof.

// What denies an expected text

/** What negates the words after it. */
export const negation = [
  String.raw`(?:\bnot|n['’]t|\bcannot|\bnever|\bno longer|\bwithout|\bout of(?!\s+\d))\s+` +
    String.raw`(?:(?:yet|currently|fully|been|be|the|an?|in)[ \t]+){0,2}`,
  String.raw`\b(?:non(?: è)?|pas|n['’]est plus|nicht) (?:(?:ancora|più|encore|mehr) )?`,
  '[不未非无無没沒][是再能可有法在]?',
].join('|')

/** What negates the label before it. */
export const negativeValue = 'no|false|否'

/** As in `1 of 3 nodes`. */
export const outOf = '(?:out )?of'

/** As in `Active (degraded)`. */
export const badState = String.raw`fail(?:ed|ure)?|lost|down|error|broken|expired|stale|degraded|pending|unknown`

export const denyingValue = String.raw`no?|false|off|disabled|never|${badState}`

/** As in `failed to become Active`. */
export const intention =
  String.raw`\b(?:(?:failed|unable|waiting|trying) to (?:\w+ )?|waiting for |` +
  String.raw`(?:lost|partially|partly|previously|formerly|becoming) )`

export const emptyValue = String.raw`not .*|0|f|null|none|\[\]|\{\}`

/** A value on the line below its label. */
export const falseValue = 'no|false|f'

/** A condition of Kubernetes. */
export const unmetCondition = '"status": ?"(?:false|unknown)"'

export const countedNodes = '(?:node|member|peer|replica|server|instance|pod)s (?:are )?'

/** What makes another form of the same word. */
export const ending = /^(?:e?[sd]|p?ed|ing|ures?|y)(?!\p{L})/iu

/** The end of a line whose sentence goes on. */
export const unfinished = /(?:\b(?:not?|never|longer|without|of|to|is|in|yet)|[:,])$/i

// Answers that say neither yes nor no

export const busy = [
  String.raw`\b(?:system|server|device|unit|cli|daemon|database|appliance|controller)` +
    String.raw`(?: is)?(?: currently| too)? busy\b(?!\s*[:=]|\s\d)`,
  String.raw`\b(?:try again|retry) (?:later|shortly|in a)\b|\bplease (?:wait and )?(?:try again|retry)\b`,
  String.raw`\banother (?:\w+ ){1,2}(?:is )?(?:already )?in progress\b|\blocked by another\b`,
  String.raw`\btoo many (?:clients|connections|sessions|requests)\b|\bmax number of clients reached\b`,
  '系统(?:正|繁)?忙|稍后(?:再|重)试|réessaye[rz] (?:plus tard|ultérieurement)|riprova(?:re)? più tardi|später erneut',
]

export const refusedLogin = [
  String.raw`\b(?:permission|access)(?: is)? denied\b`,
  String.raw`\bauth(?:entic|oriz)ation (?:failed|failure|(?:is )?required)\b`,
  String.raw`\bnot (?:authori[sz]ed|logged in)\b|\blogin (?:failed|incorrect)\b|\bsession (?:has )?expired\b`,
  String.raw`\ba password is required\b|\bno password supplied\b|\b(?:NOAUTH|WRONGPASS)\b|\b401 unauthorized\b`,
  String.raw`\breturned error: 40[13]\b`,
]

export const notRun = [
  String.raw`\bcommand not found\b|sh: (?:line )?\d+: .{1,200}: not found$`,
  String.raw`^(?:Killed|Segmentation fault)(?: \(core dumped\))?$`,
]

/** The value of a counter or setting, which makes the words before it a label. */
export const counter = /[\s.:=|](?:\d+|yes|no|true|false)(?:$|[,;]|\s\s)/i

export const counted = ' attempts| count'

/** Such a line comes with a good answer: psql prints one if `sudo -u postgres` starts it in /root. */
export const harmlessWarning = /^\W*warning\b|could not change directory|\.(?:bashrc|profile)\b/i

export const warningLines = /^.*\b(?:warn(?:ing)?|deprecated)\b.*$/gim

/** What jq, Go templates, redis-cli and others print for a key that does not exist. */
export const missingValue = /^\W*(?:null|nil|undefined|NaN|no value|n\/a|unknown)\W*$/i

/** In a text of `expect`, they show that the source tests for an error. */
export const errorWords =
  /\b(?:error|fail\w*|fatal|not?|cannot|unable|already|denied|busy|expired|required|incorrect|unauthori[sz]ed)\b/i

/** This and the next three show an error that came with exit code 0. */
export const errorStart =
  /^\W*(?:[\w./-]+: )?(?:error|err|fatal|usage)\b(?![-.]| ?=|\W*(?:0|none|null|false)\b|":\s*"")/i

export const deniedAccess =
  /(?:permission|access) denied|connection refused|authentication (?:required|failed)|not logged in/i

export const httpRefusal = /\b40[134]\W+(?:unauthorized|forbidden|not found)/i

export const httpFailure =
  /\b50[0234]\W+(?:internal server|bad gateway|service (?:temporarily )?unavailable|gateway time)/i

export const namesError =
  /error|fatal|panic|exception|fail|denied|refused|not found|no such|cannot|could not|timed out/i

/** What may be an error message, if the answer before a fault did not have it. */
export const trouble =
  /\b(?:unknown|unavailable|n\/a|err(?:or)?|fail\w*|fault\w*|pending|timeout|busy|disabled|down)\b|\?\?/g

// Consoles

/** The command did not run. */
export const rejection = new RegExp(
  [
    String.raw`\b(?:unknown|unrecogni[sz]ed|invalid|ambiguous|incomplete|illegal|bad|unsupported|` +
      String.raw`no such|not a valid) (?:sub)?(?:command|input|syntax|action|keyword|option|argument|parameter)\b`,
    String.raw`\bcommand\b.{0,60}\b(?:not (?:found|recogni[sz]ed|allowed|permitted|supported|available)|unknown)\b`,
    String.raw`\b(?:syntax|parse) error\b|\bis not recognized as\b|\btakes no arguments\b|sh: .*not found$`,
    String.raw`^usage: +[a-z]\S* (?:-|.*[[<{])`,
  ].join('|'),
  'i',
)

export const consoleDenial = new RegExp(
  String.raw`(?:permission|access)(?: is)? denied|auth(?:entic|oriz)ation fail(?:ed|ure)\b|not authori[sz]ed|` +
    String.raw`insufficient priv|` +
    String.raw`(?:bad|wrong|incorrect|invalid) (?:password|secret)|(?:password|login) incorrect|sorry, try again`,
  'i',
)

/** The command ran and failed. */
export const complaint = new RegExp(
  [
    String.raw`^\W*(?:[\w./-]+: |(?:server|internal) )?(?:error|err|fatal|failed|failure)(?: \d+)? ?` +
      String.raw`(?:$|(?:[:!\]]|- )(?!\s*(?:0|no|none|null|false)\s*(?:$|,)))`,
    String.raw`^\W*(?:failed to|unable to|cannot|can't|could not|aborted|cancell?ed)\b`,
    String.raw`^\W*(?:command|operation) fail(?:ed)?\b`,
    String.raw`^%+ (?!warn|note|info)[a-z]|^Traceback \(`,
  ].join('|'),
  'i',
)

/** A hint at a failure, anywhere in a short message. */
export const failureWords = new RegExp(
  String.raw`(?<!\b(?:0|no|without) )\b(?:error|fail(?:ed|ure)|refused|rejected|denied|invalid|cannot|` +
    String.raw`unable|aborted|busy|no such|out of range|not (?:exist|found|allowed|permitted|supported))\b` +
    String.raw`(?!\W+(?:0|no|none)\b(?! \w))|错误|失败`,
  'i',
)

/** A whole message after which a script may go on. */
export const confirmation = new RegExp(
  `^(?:${[
    String.raw`[-=.*#! ]*|\[?(?:ok|done|success)\]?|\*r/end|\*\* end|\*c xConfiguration .*`,
    String.raw`(?:\{[\w:.-]+\})?(?:\[edit\b.*\])?|(?:node|re|fpc)\d+:`,
    String.raw`enter configuration commands\b.*|enter system view\b.*|system view: return to user view\b.*`,
    String.raw`enter(?:ing|ed) (?:\w+ ){1,2}mode(?: \w+)?|(?:exiting|leaving) config\w* mode|connected to \S+`,
    String.raw`(?:building|saving) configuration(?:\W+(?:ok|done)\]?)?|screen (?:length|width) set to \d+`,
    String.raw`warning: uncommitted changes will be discarded on exit`,
    String.raw`(?:[^\s,;:]+ ){0,3}(?:added|created|deleted|removed|saved|applied|updated|committed|cleared)`,
    String.raw`(?:[^\s,;:]+ ){0,4}(?:completed?|succeed(?:s|ed)|successful(?:ly)?)`,
  ].join('|')})$`,
  'i',
)

/** What keeps a message from being a plain confirmation. */
export const limiting =
  /\b(?:not?|nothing|none|never|already|but|only|partly|partially|is|was|(?:must|to) be|max\w*|rollback)\b|n't|^0 /i

export const showingCommand = new RegExp(
  String.raw`^(?:do |run )?(?:show|display|get|xstatus)(?: [^|;&>\x60(]*)?` +
    String.raw`(?:\| *(?:i|inc\w*|exclude|begin|section|match|except|grep|count|display|no-more)\b[^|;&>\x60(]*)*$`,
  'i',
)

/** It selects what later commands are about. */
export const switchingCommand =
  /^(?:cd|use|edit|enter|scope|context|interface|vdom|vsys|vsenv|connect|attach)\s|\b(?:changeto|switchto|manage)\s/i

export const leavingCommand = /^(?:exit|quit|logout)$/i

export const logCommand = /^[^|]*(?:\b(?:sys|event|config|network)?log(?:s|ging|file|buffer)?|\bjournalctl|\bdmesg)\b/i

export const echoedCommand = /^\s*(?:show|display|get) /

/** `Are you sure? [y/N]`, `New password:`, `(current) UNIX password:`, `Enter 'yes' to continue:`, `Press RETURN` */
export const question = new RegExp(
  [
    String.raw`\?(?: *[[(][^\])]{1,40}[\])])? *[:>]*$`,
    String.raw`[[(](?:y(?:es)?|no?)(?:/[a-z]+)+[\])] *[:?]?$`,
    String.raw`(?:pass(?:word|phrase|code)|\bpin|\btoken|verification code|one-time [\w -]+|\blogin|user ?name|\bname)(?: (?:for|of|again)\b[^:]{0,80})? *[:?]$`,
    String.raw`\b(?:enter|type|confirm|choose|select|re-?type|re-?enter)\b.*[:?]$`,
    String.raw`\[confirm\]$|(?:？|\by(?:es)?/no?[\])]?) *[:：>]?$`,
    String.raw`\b(?:press|hit|strike)\b.{1,60}$`,
  ].join('|'),
  'i',
)

export const asksForNewPassword = /\b(?:new|re-?type|re-?enter|confirm|again)\b/i

/** PAM prompts for a password change or a second factor, which must not be answered with the password. */
export const otherThanPassword =
  /\b(?:new|current|old|re-?type|re-?enter|again|confirm|code|token|otp|pin|response|y(?:es)?\/no?)\b|新|当前|重新|验证码/i

export const dashedPager =
  /(?:^\s*<?-|<?--)-{0,8} ?[([]?(?:more|less|更多)(?![a-z])[^-]{0,40}-+>?(?:\(\d+%\)|,? .*\bquit\b.*)?$/i

export const plainPager = /^(?::|lines \d+-\d+.*|more: <space>.*|<?-+ ?\(?more\b.*[-)>]|--more--.*)$/i

export const anyKeyPager =
  /^\W*press (?:any key|<?space>?(?: ?bar)?) (?:to continue|for more|for next page)\b.*\bq\b.* to quit\W*$/i

// Actions

/** Not a count of zero, a warning of what will happen, a failover, or an adjective as in `cleared failed actions`. */
export const failedWork = new RegExp(
  String.raw`(?<![\w-]|\b(?:0|no|none|be|are|as) |\b(?:0|no) \w+ )` +
    String.raw`(?:(?:failed|refused|rejected|denied|aborted|rolled back|timed out)` +
    String.raw`(?![\w-]|[:= ]+(?:0|no|none)\b(?! \w)| (?!(?:to|on|for|with|by|at|in|after|because|due)\b)[a-z])|` +
    String.raw`unable to\b|could not\b|with errors\b)`,
  'i',
)

/** As in `must be saved first`. */
export const obstacle =
  /\b(?:cannot|can't|must|invalid|no such|(?<!\b(?:will|do) )not(?! required| needed)|is (?:in use|reserved))\b/i

// Pages

export const loginWords = /\b(?:log|sign)[ -]?[io]n\b|登录|anmeld|connexion|accedi/i

export const loginField = /^(?:user ?name|password):?$/i

/** The usual words of a page that rejects a login. */
export const loginComplaint =
  /(?:log ?[io]n|sign.?in|authentication) failed|(?:invalid|incorrect|wrong) (?:user|password|credential|login)|access denied/i

export const logoutWords =
  /(?:log|sign)[ -]?(?:out|off)|退出登录|注销登录|登出|abmelden|(?:se )?déconne(?:xion|cter)|esci/i

export const otherSessions = /\b(?:all|other)\b/i

export const bareConfirmation = /^are you sure\W*$/i

/** A notice that reports an error. */
export const complaining =
  /(?<!\b(?:no|0|without) )\b(?:error|failed(?! over)|invalid|denied|unable|could not|not allowed|already exists)\b|失败|错误/i

export const loading = /^(?:loading|please wait|加载中|chargement|caricamento)[\p{L} ,]*(?:…|\.{3})$/iu

export const changeWords = /(?:save|apply|add|create|update|change)(?: \w+)?/

/** Such a box follows the boxes that it stands for. */
export const forAll = /^(?:(?:select|check|toggle) )?all(?: rows)?$|全选/i

/** These buttons store the boxes of a table as settings. Others act on the ticked rows. */
export const storing = /^(?:save|apply|ok|update|next|保存|确定)(?: changes| settings)?$/i

export const switchState = /^\s*(?:on|off)\s*$/i

export const vagueLabel = /^\W*(?:enabled?|yes|no)\W*$/i

/** The heading of boxes that choose rows. */
export const selecting = /^\s*(?:select|all\b|modify|#|选择|全选|sélect|selezion)/i

/** The heading of boxes that are settings. */
export const switching = /\b(?:enabled?|active|on|yes|value|state|status|setting)\b|启用|状态|值|activé|abilitat/i

export const resultHeading = /result|health|\bok\b/i

const oneOf = (...words: string[]): RegExp => new RegExp(String.raw`^\P{L}*(?:${words.join('|')})\P{L}*$`, 'iu')

/** This and the rest are about the columns that name a row. */
export const nameHeading = oneOf('name|名称|nome?')

export const keyHeading = oneOf('(?:uu)?id|user(?: ?name)?|login|account|host ?name')

export const addressHeading = oneOf('(?:uu)?id|(?:host |物理机 ?)?ip(?: address|地址)?|serial(?: number)?')

/** Such columns and texts often come before the name. */
export const leadingHeading = oneOf('|no|seq|index|priority|status|state|health|enabled?|actions?|序号|状态')

export const leadingText = oneOf(
  'up|down|ok|on|off|(?:in)?active|standby|o(?:n|ff)line|(?:en|dis)abled?|edit|view|delete|clone|copy',
)

export const groupHeading = oneOf('type|role|group|zone|site|tenant')

/** The heading of a column that names another object. */
export const referring =
  /\b(?:owner|by|of|from|to|on|for|parent|source|target|fallback|backup|failover|description|comment|notes?)\b/i
