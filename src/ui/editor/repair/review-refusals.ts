// Points the API server's errors at the slips and odd lines that have caused them.

import { isImmutableError } from '#manifest/parse/field-path'
import type { LineEdit } from '#manifest/protocol'
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import { graphOf } from '../../kinds/graph/source'
import type { Session } from '../../session/owners/session'
import { hidesExplanations, spoilersOf } from '../../session/teaching/spoilers'
import { editorLinkOf, type OddLine } from '../../session/work/editor-link'
import { readDrafts } from '../drafts/read-drafts'
import { appendHint } from '../run/hints'
import { kubectlNamespace } from '../run/kubectl-namespace'
import type { EditorMessage } from '../run/message'
import type { ApplyPlan } from '../run/submit'
import { rangeOfEdit } from '../text/text-editor'
import { findOddLines } from './odd-lines'
import { documentAt, NO_REVIEW, type TextReview } from './review'

export interface ReviewContext {
  readonly session: Session
  readonly client: ManifestClient
}

type Source = ApplyPlan['sources'][number]

const plainSentence = ({ sentence }: LineEdit) => sentence.replaceAll('`', '')

/** The API server gives these reasons before it reads an object's fields, or apart from them. */
const NOT_ABOUT_FIELDS = /" not found|is forbidden|no matches for kind/

/** The API server's errors for a selector without its labels, and a mount without its volume. */
const DISAGREEMENT = /does not match template|\.name: Not found/

/** Reads the text again, because Apply can come before the editor has read the latest edit. */
async function oddLinesOf({ session, client }: ReviewContext, { path, text }: Source) {
  if (hidesExplanations(spoilersOf(session.page))) return []
  const drafts = await readDrafts(text, { client, defaultNamespace: kubectlNamespace(session) })
  const elsewhere = editorLinkOf(session)
    .drafts.get()
    .flatMap(({ file, object }) => (file && file !== path ? object : []))
  return findOddLines(drafts, [...graphOf(session).objects.get(), ...elsewhere])
}

/** Returns the odd line that has caused an error. Undefined if the error has another cause. */
function causeOf({ range, bareText = '' }: EditorMessage, oddLines: readonly OddLine[] = []) {
  const line = range?.startLine ?? 0
  return oddLines.find(({ ownLines, correctLines }) =>
    DISAGREEMENT.test(bareText)
      ? [...ownLines, ...correctLines].includes(line)
      : isImmutableError(bareText) && ownLines.includes(line),
  )
}

/**
 * If a repair makes a refused document valid, its errors get the repair's line, and no other hint.
 * So do the errors that an odd line has caused. An error about a value gets the suggested one.
 */
export async function reviewRefusals(
  context: ReviewContext,
  sources: readonly Source[],
  errors: readonly EditorMessage[],
): Promise<readonly EditorMessage[]> {
  const reviews = new Map<string | undefined, TextReview>()
  const oddLines = new Map<string | undefined, readonly OddLine[]>()
  for (const { path, text } of sources) {
    const own = errors.filter(({ range, bareText }) => bareText && range && range.file === path)
    if (own.length > 0) reviews.set(path, { text, documents: await context.client.review(text) })
    if (own.some(({ bareText = '' }) => DISAGREEMENT.test(bareText)))
      oddLines.set(path, await oddLinesOf(context, { path, text }))
  }
  return errors.map((error) => {
    const { range, bareText } = error
    if (!bareText || NOT_ABOUT_FIELDS.test(bareText)) return error
    const { text, documents } = reviews.get(range?.file) ?? NO_REVIEW
    const document = documentAt(documents, range)
    const [repair = causeOf(error, oddLines.get(range?.file))?.edit] = document?.explainsRefusal
      ? document.repairs
      : []
    if (repair) {
      const slip = { ...rangeOfEdit(repair, text), file: range?.file }
      return { ...error, text: bareText, typo: undefined, range: slip }
    }
    const suggestion = document?.suggestions.find(({ line }) => line === range?.startLine)
    return suggestion ? { ...error, text: appendHint(bareText, plainSentence(suggestion)) } : error
  })
}
