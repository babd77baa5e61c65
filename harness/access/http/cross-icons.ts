// Recognizes the icons that draw a cross, which denies the text beside it.

const iconSets = 'fa|bi|glyphicon|mdi|pi|ti|ri|la|lucide|feather|octicon|[\\w-]*icon'
const shapes = '(?:circle|square|octagon|sign|fill|filled|outline|line|lg|o)'
const crosses = 'times|xmark|x|cross|remove|close|cancel|ban'
const byClass = new RegExp(String.raw`(?:^|\s)(?:${iconSets})-(?:${shapes}-)?(?:${crosses})(?:-${shapes})*(?:\s|$)`)
const byFile = /(?:^|[\s/_-])(?:cross|red[_-]?x)(?:[_-]\w+)?\.(?:png|gif|svg)\b/

/** `marks` are the classes of an element and the address of its image. */
export function isCrossIcon(marks: string, ligature = ''): boolean {
  if (/(?:^|\s)(?:btn|close|dismiss|delete|remove)\b/.test(marks)) return false
  if (ligature === '' || ligature === '×') return byClass.test(marks) || byFile.test(marks)
  return /\bmaterial-(?:icons|symbols)/.test(marks) && /^(?:close|clear|cancel|highlight_off|block)$/.test(ligature)
}
