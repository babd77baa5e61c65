// Runs in a simulator's page, and rewords each text and table as it appears.
{
  const { rules, column, notice } = JSON.parse(document.currentScript.dataset.changes)
  const done = new WeakSet()
  const once = node => !done.has(node) && done.add(node)

  const reword = text => {
    if (!once(text) || text.parentElement.closest('script, style, select, textarea, pre')) return
    for (const [source, flags, replacement] of rules)
      text.data = text.data.replace(new RegExp(source, flags), replacement)
  }

  /** A table with fewer than five columns is more likely a form. */
  const widen = row => {
    if (row.cells.length < 5 || !once(row)) return
    const isHead = row.querySelector('th, b') !== null
    const cell = document.createElement(isHead ? row.cells[1].tagName : 'td')
    cell.textContent = isHead ? column.head : column.cell
    row.insertBefore(cell, column.isLast ? null : row.cells[2])
  }

  const rewordAll = () => {
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    while (texts.nextNode()) reword(texts.currentNode)
    if (column) for (const row of document.querySelectorAll('tr')) widen(row)
  }

  if (notice) document.body.insertAdjacentElement(notice.where, document.createElement('p')).textContent = notice.text
  rewordAll()
  new MutationObserver(rewordAll).observe(document.body, { childList: true, subtree: true })
}
