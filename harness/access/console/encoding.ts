// Chooses the character table for the name of a console's encoding.

/**
 * Like a browser, iconv-lite takes these names for Windows code pages. Those have printable characters where a terminal
 * has control codes, such as the one that starts a colour.
 */
const standards = {
  cp20127: /^(us)?ascii$/,
  cp28591: /^(iso88591|(csiso)?latin1|l1|isoir100|(cp|ibm)819)$/,
  cp28599: /^(iso88599|(csiso)?latin5|l5|isoir148|turkish8?)$/,
}

/** Returns a name for iconv-lite. */
export function tableOf(encoding: string): string {
  const name = encoding.toLowerCase().replaceAll(/:\d{4}$|[^\da-z]/g, '')
  return Object.entries(standards).find(([, names]) => names.test(name))?.[0] ?? encoding
}
