// Renders the blocks of the pages to sign as HTML.
import { html, Markup } from '../html/markup.ts'
import { icon } from '../html/words.ts'
import { linesIn, type Block, type Cell, type Line } from './blocks.ts'
import { places } from './digest.ts'
import { pictureHtml } from './printed-picture.ts'
import { fact, paperTable, sign } from './report.ts'

export function blocksHtml(blocks: Block[]): Markup {
  const closing = blocks.findIndex(block => block.kind === 'heading' && block.closes)
  const all = blocks.map(blockHtml)
  return closing < 0 ? html`${all}` : html`${all.slice(0, closing)}<div class="closing">${all.slice(closing)}</div>`
}

export function blockHtml(block: Block): Markup {
  switch (block.kind) {
    case 'title': {
      const { above, title, logo } = block
      const source = logo && `data:image/${logo.type === 'jpg' ? 'jpeg' : 'png'};base64,${logo.data.toString('base64')}`
      return html`<header><div><p>${above}</p><h1>${title}</h1></div>
${source && html`<img alt="" src="${source}">`}</header>`
    }
    case 'heading':
      return block.level === 2
        ? html`<h2 class="${block.startsPage && !block.closes && 'starts-page'}">${block.text}</h2>`
        : html`<h3>${block.text}</h3>`
    case 'text':
      return html`<div class="${block.framed ? 'notice' : 'text'}">${cell(block.lines)}</div>`
    case 'verdict': {
      const { tone, decision, lead } = block
      return html`<div class="verdict ${tone}">${icon(tone)}<div><h2>${decision}</h2><p>${lead}</p></div></div>`
    }
    case 'facts': {
      const facts = block.facts.map(([name, value]) => fact(name, cell(value)))
      return html`<dl class="${block.columns === 2 ? 'facts' : 'wide'}">${facts}</dl>`
    }
    case 'figures': {
      const figures = block.figures.map(({ name, value, more }) =>
        fact(name, html`${value}${more && html`<small>${more}</small>`}`),
      )
      return html`<dl class="figures">${figures}</dl>`
    }
    case 'list':
      return html`<ul class="findings">${block.items.map(item => html`<li>${cell(item)}</li>`)}</ul>`
    case 'table': {
      const rows = block.rows.map(row => tableRow(row, block.columns.length))
      return paperTable(block.look ?? 'prose', block.columns, rows)
    }
    case 'chart':
      return block.markup
    case 'choices':
      return html`<p class="boxes">${block.choices.map(choice => html`<span><i class="box"></i>${choice}</span>`)}</p>`
    case 'digest':
      return html`<p class="seal">${new Markup(places.whole)}</p>`
  }
}

function tableRow(row: Cell[], columns: number): Markup {
  const cells = row.map(one => html`<td>${cell(one)}</td>`)
  if (row.length === columns) return html`<tr>${cells}</tr>`
  const last = html`<td colspan="${columns - row.length + 1}">${cell(row.at(-1) ?? [])}</td>`
  return html`<tr class="continued">${cells.slice(0, -1)}${last}</tr>`
}

function cell(lines: Cell): Markup {
  return html`${linesIn(lines).map(line)}`
}

function line({ label, text, style, tone, picture }: Line): Markup {
  if (style === 'output') return html`<pre class="output">${text}</pre>`
  if (picture) return html`<figure class="shot"><small>${text}</small>${pictureHtml(picture, text)}</figure>`
  return html`<p class="line ${style}">${label && html`<b>${label}</b> `}${tone ? sign(tone, text) : text}</p>`
}
