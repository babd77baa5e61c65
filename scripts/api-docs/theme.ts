// A theme for TypeDoc's Markdown that shows a function as its signature and its doc comment, and repeats neither.
import type { Reflection, SignatureReflection } from 'typedoc'
import { MarkdownTheme, type MarkdownPageEvent, type MarkdownThemeContext } from 'typedoc-plugin-markdown'

export class CompactTheme extends MarkdownTheme {
  override getRenderContext(page: MarkdownPageEvent<Reflection>): MarkdownThemeContext {
    const context = super.getRenderContext(page)
    const { partials } = context
    partials.inheritance = () => ''
    partials.signature = (signature, { accessor, headingLevel, hideTitle }) => {
      for (const parameter of signature.parameters ?? [])
        if (parameter.name === '__namedParameters') parameter.name = 'options'
      const comment = signature.comment ?? signature.parent.comment
      return [
        !hideTitle && partials.signatureTitle(signature, { accessor }),
        comment && partials.comment(comment, { headingLevel }),
        explainsParameters(signature) && partials.parametersTable(signature.parameters ?? []),
      ]
        .filter(Boolean)
        .join('\n\n')
    }
    return context
  }
}

/** Whether a parameter, or a field of an options object, has a doc comment. */
function explainsParameters({ parameters = [] }: SignatureReflection): boolean {
  return parameters.some(
    ({ comment, type }) =>
      comment !== undefined || (type?.type === 'reflection' && type.declaration.children?.some(field => field.comment)),
  )
}
