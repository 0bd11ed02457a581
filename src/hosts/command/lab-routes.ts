import type { ServerResponse } from 'node:http'
import { parseCommands } from '#engine/lab/commands/parse-command'
import type { StoryRequest } from '#engine/lab/explanations/story'
import type { InspectRequest } from '#engine/lab/inspections/inspection'
import type { LabChannel } from '#engine/lab/lab'
import { serializeRun } from '#engine/lab/runs/run-file'
import { sendJson, sendStatus, sendText } from './respond'
import { thisBuild } from './this-build'

const traceLimitDefault = 1_000
const traceLimitMax = 65_536

/**
 * Parses a query parameter as a non-negative integer. Returns `fallback` if the parameter is
 * absent, and undefined if it is invalid.
 */
function parseIntegerParam(text: string | null, fallback: number): number | undefined {
  if (text === null) return fallback
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined
}

async function handleCommands(
  lab: LabChannel,
  body: string,
  response: ServerResponse,
): Promise<void> {
  let value: unknown
  try {
    value = JSON.parse(body)
  } catch (error) {
    sendStatus(response, 400, 'BadRequest', `the body is not JSON: ${(error as Error).message}`)
    return
  }
  const parsed = parseCommands(value)
  if (!parsed.ok) {
    sendStatus(response, 400, 'BadRequest', parsed.error)
    return
  }
  const results = await lab.command(parsed.commands)
  const hasFailure = results.some((result) => !result.ok)
  sendJson(response, hasFailure ? 422 : 200, Array.isArray(value) ? results : results[0])
}

/**
 * Handles `POST /lab/v1/terminal`: types a line at a shell and responds with the line's result,
 * without the virtual time that other command results include.
 */
async function handleTerminal(
  lab: LabChannel,
  body: string,
  response: ServerResponse,
): Promise<void> {
  const value = tryParseJson(body)
  const parsed =
    value instanceof Error
      ? ({ ok: false, error: `the body is not JSON: ${value.message}` } as const)
      : parseCommands({ ...(value as object), type: 'typeLine' })
  if (!parsed.ok) {
    sendStatus(response, 400, 'BadRequest', parsed.error)
    return
  }
  const [result] = await lab.command(parsed.commands)
  if (result?.ok) sendJson(response, 200, result.typed)
  else sendStatus(response, 422, 'Invalid', result?.error ?? 'no answer')
}

/** Returns the parsed value, or the error if the body is not valid JSON. */
function tryParseJson(body: string): unknown {
  try {
    return JSON.parse(body)
  } catch (error) {
    return error
  }
}

/**
 * Parses the machine or pod to inspect from the query. Returns undefined if the query names
 * neither.
 */
function parseInspectRequest(
  query: URLSearchParams,
): Extract<InspectRequest, { kind: 'machine' | 'pod' }> | undefined {
  const [kind, machine, name] = ['kind', 'machine', 'name'].map((field) => query.get(field))
  if (kind === 'machine' && machine) return { kind, machine }
  if (kind !== 'pod' || !name) return undefined
  return { kind, namespace: query.get('namespace') || 'default', name }
}

async function handleInspect(lab: LabChannel, url: URL, response: ServerResponse): Promise<void> {
  const request = parseInspectRequest(url.searchParams)
  if (!request) {
    const validQueries = '"kind=machine&machine=…" or "kind=pod&namespace=…&name=…"'
    sendStatus(response, 400, 'BadRequest', `say what to inspect: ${validQueries}`)
    return
  }
  const inspection = await lab.inspect(request)
  if (inspection) sendJson(response, 200, inspection)
  else {
    const target =
      request.kind === 'machine' ? request.machine : `${request.namespace}/${request.name}`
    sendStatus(response, 404, 'NotFound', `there is no ${request.kind} "${target}" on any machine`)
  }
}

/** Handles `GET /lab/v1/follow` and `GET /lab/v1/why`. */
async function handleStory(
  lab: LabChannel,
  question: StoryRequest['question'],
  query: URLSearchParams,
  response: ServerResponse,
): Promise<void> {
  const [kind, namespace, name] = ['kind', 'namespace', 'name'].map((field) => query.get(field))
  if (!kind || !name) {
    const example = `/lab/v1/${question}?kind=Deployment&namespace=default&name=web`
    sendStatus(response, 400, 'BadRequest', `"kind" and "name" are required, as in ${example}`)
    return
  }
  const object = { kind, namespace: namespace ?? '', name }
  const steps = await lab.storySteps({ question, anchor: { type: 'object', object } })
  if (steps) sendJson(response, 200, { steps })
  else {
    const missing = question === 'follow' ? 'write of the user to' : 'creation of'
    const target = `${kind} "${namespace ? `${namespace}/` : ''}${name}"`
    const advice = 'check the kind, namespace and name; only the latest steps of a run are recorded'
    sendStatus(response, 404, 'NotFound', `no ${missing} ${target} is recorded: ${advice}`)
  }
}

const routes =
  'GET /lab/v1/state, GET /lab/v1/diagnosis, GET /lab/v1/run, POST /lab/v1/commands, POST /lab/v1/terminal, POST /lab/v1/cancel, GET /lab/v1/trace, GET /lab/v1/inspect, GET /lab/v1/follow, GET /lab/v1/why'

/** Routes a request under `/lab/v1/` to the lab channel. */
export async function handleLab(
  lab: LabChannel,
  method: string,
  url: URL,
  body: string,
  response: ServerResponse,
): Promise<void> {
  const route = `${method} ${url.pathname}`
  if (route === 'GET /lab/v1/state') sendJson(response, 200, await lab.state())
  else if (route === 'GET /lab/v1/diagnosis') sendJson(response, 200, await lab.diagnosis())
  else if (route === 'GET /lab/v1/run') {
    const run = await lab.run()
    // This cluster has no editor tabs. A client wrote each file on purpose, so all of them stay.
    const state = run.state && { ...run.state, unread: undefined }
    sendText(response, 'application/json', serializeRun({ ...run, state, ...thisBuild() }))
  } else if (route === 'POST /lab/v1/commands') await handleCommands(lab, body, response)
  else if (route === 'POST /lab/v1/terminal') await handleTerminal(lab, body, response)
  else if (route === 'GET /lab/v1/inspect') await handleInspect(lab, url, response)
  else if (route === 'GET /lab/v1/follow')
    await handleStory(lab, 'follow', url.searchParams, response)
  else if (route === 'GET /lab/v1/why') await handleStory(lab, 'why', url.searchParams, response)
  else if (route === 'POST /lab/v1/cancel') {
    lab.cancel()
    sendJson(response, 200, {})
  } else if (route === 'GET /lab/v1/trace') {
    const from = parseIntegerParam(url.searchParams.get('from'), 0)
    const limit = parseIntegerParam(url.searchParams.get('limit'), traceLimitDefault)
    if (from === undefined || limit === undefined) {
      sendStatus(response, 400, 'BadRequest', '"from" and "limit" must be whole numbers')
      return
    }
    sendJson(response, 200, await lab.trace(from, Math.min(limit, traceLimitMax)))
  } else {
    sendStatus(response, 404, 'NotFound', `no "${route}" in the lab channel: it has ${routes}`)
  }
}
