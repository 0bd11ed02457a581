import type { AnnotatedManifest } from '#manifest/protocol'
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import { balancerProvider } from '../../kinds/service/provider'
import type { Session } from '../../session/owners/session'

/** Returns a manifest's objects and notes. On a real cluster, no field is "not simulated". */
export async function manifestNotes(
  session: Session,
  client: ManifestClient,
  text: string,
): Promise<AnnotatedManifest> {
  const { notes, objects } = await client.notes(text, balancerProvider(session))
  const isRelevant = ({ fact }: (typeof notes)[number]) => fact !== 'is stored, not simulated'
  return { notes: session.attachment ? notes.filter(isRelevant) : notes, objects }
}
