// Points the errors of an action at the slips that have caused them.

import type { ManifestError, TextRange } from '../../../manifest/parse/parse-manifest'
import type { LineEdit, ReviewedDocument } from '../../../manifest/protocol'
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import { appendHint } from '../run/hints'
import type { Message } from '../run/message'
import { rangeOfEdit } from '../text/text-editor'
import { NO_REVIEW, type Review } from './review'

type Client = Pick<ManifestClient, 'review'>

const documentAt = (documents: readonly ReviewedDocument[], range: TextRange | undefined) =>
  range &&
  documents.find(({ lines }) => lines.first <= range.startLine && range.startLine <= lines.last + 1)

const plainSentence = ({ sentence }: LineEdit) => sentence.replaceAll('`', '')

/** A syntax error with a repair gets the repair's line, because the parser's line may be correct. */
export async function reviewSyntaxErrors(
  client: Client,
  text: string,
  errors: readonly ManifestError[],
): Promise<readonly Message[]> {
  const documents = await client.review(text)
  return errors.map(({ message, range }) => {
    const [repair] = documentAt(documents, range)?.repairs ?? []
    return repair
      ? { tone: 'bad', text: "This isn't valid YAML.", range: rangeOfEdit(repair, text) }
      : { tone: 'bad', text: message, range }
  })
}

/** The API server gives these reasons before it reads an object's fields, or apart from them. */
const NOT_ABOUT_FIELDS = /" not found|is forbidden|no matches for kind/

/**
 * If a repair makes a refused document valid, its errors get the repair's line, and no other hint.
 * An error about a value gets the suggested one.
 */
export async function reviewRefusals(
  client: Client,
  sources: readonly { readonly path?: string; readonly text: string }[],
  errors: readonly Message[],
): Promise<readonly Message[]> {
  const reviews = new Map<string | undefined, Review>()
  for (const { path, text } of sources) {
    if (errors.some(({ range, bareText }) => bareText && range && range.file === path))
      reviews.set(path, { text, documents: await client.review(text) })
  }
  return errors.map((error) => {
    const { range, bareText } = error
    if (!bareText || NOT_ABOUT_FIELDS.test(bareText)) return error
    const { text, documents } = reviews.get(range?.file) ?? NO_REVIEW
    const document = documentAt(documents, range)
    const [repair] = document?.explainsRefusal ? document.repairs : []
    if (repair) {
      const slip = { ...rangeOfEdit(repair, text), file: range?.file }
      return { ...error, text: bareText, typo: undefined, range: slip }
    }
    const suggestion = document?.suggestions.find(({ line }) => line === range?.startLine)
    return suggestion ? { ...error, text: appendHint(bareText, plainSentence(suggestion)) } : error
  })
}
