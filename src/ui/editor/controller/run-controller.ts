// Run as controller: writes a script's manifest into a tab, and applies it.

import type { Deployment } from '#engine/api/generated/apps-v1'
import type { ClusterRole } from '#engine/api/generated/rbac-v1'
import { type ResourceRef, resourcePath } from '#engine/api/object'
import { CLUSTERROLES, DEPLOYMENTS } from '#engine/api/resources'
import { findResource, type ResourceVersionInfo } from '#engine/client/discovery'
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import { isSuccess } from '../../commands/requests'
import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import { editorLinkOf } from '../../session/work/editor-link'
import type { EditorMessage } from '../run/message'
import { parseManifestObjects } from '../run/objects'
import { submit } from '../run/submit'
import type { SetOutcome } from '../run/use-outcomes'
import type { Tab } from '../tabs/tab-storage'
import { findTab, TABS_MAX, tabsStore } from '../tabs/tabs'
import { rangeOfLine } from '../text/text-editor'
import { discover } from './discover'
import { controllerManifest } from './manifest'
import { CONTROLLER_NAMESPACE, controllerNames } from './names'
import { resourceUses } from './permissions'

interface RunContext {
  readonly session: Session
  readonly client: ManifestClient
  readonly signal: AbortSignal
  readonly setOutcome: SetOutcome
}

/** `kubectl apply` copies the ConfigMap into an annotation, which can hold 256 KiB. */
const CODE_LENGTH_MAX = 200_000

const failure = (text: string): readonly EditorMessage[] => [{ tone: 'bad', text }]

/** Returns the messages for the script's tab. */
export async function runController(
  context: RunContext,
  tab: Tab,
): Promise<readonly EditorMessage[]> {
  const { session, client, signal } = context
  const names = controllerNames(tab.name)
  const script = tab.text
  if (script.length > CODE_LENGTH_MAX) {
    return failure(`The script is too long to apply. Keep it under ${CODE_LENGTH_MAX / 1000} kB.`)
  }
  const liveDeployment = await readLive<Deployment>(session, DEPLOYMENTS, names.object)
  const liveRole = await readLive<ClusterRole>(session, CLUSTERROLES, names.object)
  const example = liveDeployment ? undefined : exampleManifestOf(session.page, tab)
  const exampleErrors = example ? await applyTab(context, example) : []
  if (exampleErrors.length > 0) return exampleErrors
  const served = await discover(session.engine.transport)
  if (typeof served === 'string') return failure(served)
  const missing = missingResources(script, served)
  if (missing.length > 0 || signal.aborted) return missing

  const existing = findTab(session.page, names.manifest)
  const previous = existing?.text.trim() ? existing.text : undefined
  const parsed = previous && (await parseManifestObjects(client, previous))
  if (existing && parsed && !parsed.ok) return report(context, existing, parsed.messages)
  const text = controllerManifest({ names, script, served, previous, liveDeployment, liveRole })
  if (text === undefined) {
    return failure(
      `${names.manifest} lacks the ConfigMap or Deployment ${names.object}. Rename or close that tab to get a new one.`,
    )
  }
  tabsStore(session.page).getState().writeBeside(tab.id, names.manifest, text)
  const written = findTab(session.page, names.manifest)
  if (!written) return failure(`${TABS_MAX} tabs are open. Close one for ${names.manifest}.`)
  const errors = await applyTab(context, written)
  if (errors.length > 0 || signal.aborted) return errors
  return [
    { tone: 'plain', text: `Applied ${example ? `${example.name} and ` : ''}${written.name}.` },
  ]
}

/** The tab with the objects that an example's script acts on. Undefined for any other script. */
const exampleManifestOf = (page: Page, { watch }: Tab): Tab | undefined =>
  tabsStore(page)
    .getState()
    .tabs.findLast((tab) => watch && tab.watch === watch && tab.name.endsWith('.yaml'))

async function readLive<T>({ engine }: Session, ref: ResourceRef, name: string) {
  const path = resourcePath(
    ref,
    ref.namespaced ? { namespace: CONTROLLER_NAMESPACE, name } : { name },
  )
  const response = await engine.transport.send({ method: 'GET', path })
  return isSuccess(response) ? (response.body as T) : undefined
}

function missingResources(
  script: string,
  served: readonly ResourceVersionInfo[],
): readonly EditorMessage[] {
  return resourceUses(script)
    .filter(({ name, isWatched }) => isWatched && !findResource(served, name))
    .map(({ name, line }) => ({
      tone: 'bad',
      text: `The cluster has no resource type "${name}" to watch. Apply its CustomResourceDefinition first, or correct the name.`,
      range: rangeOfLine(line),
    }))
}

/** Returns the errors. */
async function applyTab(context: RunContext, tab: Tab): Promise<readonly EditorMessage[]> {
  const { session, client, signal } = context
  const parsed = await parseManifestObjects(client, tab.text)
  if (!parsed.ok) return report(context, tab, parsed.messages)
  await editorLinkOf(session).makeRoom.get()?.(tab.text)
  const run = { manifest: tab, objects: parsed.objects, signal, onProgress() {} }
  const { messages } = await submit(session, {
    ...run,
    action: 'apply',
    locate: (fields) => client.locate(fields),
  })
  return report(context, tab, messages)
}

/** Shows a manifest's errors in its own tab, and returns them with their place in words. */
function report({ setOutcome }: RunContext, tab: Tab, messages: readonly EditorMessage[]) {
  const errors = messages.filter(({ tone }) => tone === 'bad')
  setOutcome(tab.id, errors.length > 0 ? messages : [])
  return errors.map(({ range, ...error }): EditorMessage => {
    const place = range ? `${tab.name}, line ${range.startLine}` : tab.name
    return { ...error, text: `${place}: ${error.text}` }
  })
}
