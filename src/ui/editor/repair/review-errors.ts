// Points a text's syntax errors at the slips that have caused them.

import type { ManifestError } from '#manifest/parse/parse-manifest'
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import type { EditorMessage } from '../run/message'
import { rangeOfEdit } from '../text/text-editor'
import { documentAt } from './review'

/** A syntax error with a repair gets the repair's line, because the parser's line may be correct. */
export async function reviewSyntaxErrors(
  client: Pick<ManifestClient, 'review'>,
  text: string,
  errors: readonly ManifestError[],
): Promise<readonly EditorMessage[]> {
  const documents = await client.review(text)
  return errors.map(({ message, range }) => {
    const [repair] = documentAt(documents, range)?.repairs ?? []
    return repair
      ? { tone: 'bad', text: "This isn't valid YAML.", range: rangeOfEdit(repair, text) }
      : { tone: 'bad', text: message, range }
  })
}
