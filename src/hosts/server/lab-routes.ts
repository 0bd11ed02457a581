import type { ServerResponse } from 'node:http'
import type { InspectRequest } from '../../lab/inspection'
import type { LabChannel } from '../../lab/lab'
import { parseCommands } from '../../lab/parse-command'
import { serializeRun } from '../../lab/run-file'
import { sendJson, sendStatus, sendText } from './respond'

const traceLimitDefault = 1_000
const traceLimitMax = 65_536

/**
 * Parses a query parameter as a non-negative integer. Returns `fallback` if the parameter is
 * absent, and undefined if it is invalid.
 */
function wholeNumber(text: string | null, fallback: number): number | undefined {
  if (text === null) return fallback
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined
}

async function command(session: LabChannel, body: string, response: ServerResponse): Promise<void> {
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
  const results = await session.command(parsed.commands)
  const refused = results.some((result) => !result.ok)
  sendJson(response, refused ? 422 : 200, Array.isArray(value) ? results : results[0])
}

/**
 * Handles `POST /lab/v1/terminal`: types a line at a shell and responds with the line's result,
 * without the virtual time that other command results include.
 */
async function type(session: LabChannel, body: string, response: ServerResponse): Promise<void> {
  const value = readJson(body)
  const parsed =
    value instanceof Error
      ? ({ ok: false, error: `the body is not JSON: ${value.message}` } as const)
      : parseCommands({ ...(value as object), type: 'typeLine' })
  if (!parsed.ok) {
    sendStatus(response, 400, 'BadRequest', parsed.error)
    return
  }
  const [result] = await session.command(parsed.commands)
  if (result?.ok) sendJson(response, 200, result.typed)
  else sendStatus(response, 422, 'Invalid', result?.error ?? 'no answer')
}

/** Returns the parsed value, or the error if the body is not valid JSON. */
function readJson(body: string): unknown {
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
function inspectRequest(
  query: URLSearchParams,
): Extract<InspectRequest, { kind: 'machine' | 'pod' }> | undefined {
  const [kind, machine, name] = ['kind', 'machine', 'name'].map((field) => query.get(field))
  if (kind === 'machine' && machine) return { kind, machine }
  if (kind !== 'pod' || !name) return undefined
  return { kind, namespace: query.get('namespace') || 'default', name }
}

async function inspect(session: LabChannel, url: URL, response: ServerResponse): Promise<void> {
  const request = inspectRequest(url.searchParams)
  if (!request) {
    const ways = '"kind=machine&machine=…" or "kind=pod&namespace=…&name=…"'
    sendStatus(response, 400, 'BadRequest', `say what to inspect: ${ways}`)
    return
  }
  const inspection = await session.inspect(request)
  if (inspection) sendJson(response, 200, inspection)
  else {
    const what =
      request.kind === 'machine' ? request.machine : `${request.namespace}/${request.name}`
    sendStatus(response, 404, 'NotFound', `there is no ${request.kind} "${what}" on any machine`)
  }
}

const routes =
  'GET /lab/v1/state, GET /lab/v1/run, POST /lab/v1/commands, POST /lab/v1/terminal, POST /lab/v1/cancel, GET /lab/v1/trace, GET /lab/v1/inspect'

/** Routes a request under `/lab/v1/` to the lab channel. */
export async function handleLab(
  session: LabChannel,
  method: string,
  url: URL,
  body: string,
  response: ServerResponse,
): Promise<void> {
  const route = `${method} ${url.pathname}`
  if (route === 'GET /lab/v1/state') sendJson(response, 200, await session.state())
  else if (route === 'GET /lab/v1/run') {
    const engine = process.env.KUBARIUM_ENGINE ?? 'unknown'
    sendText(response, 'application/json', serializeRun({ ...(await session.run()), engine }))
  } else if (route === 'POST /lab/v1/commands') await command(session, body, response)
  else if (route === 'POST /lab/v1/terminal') await type(session, body, response)
  else if (route === 'GET /lab/v1/inspect') await inspect(session, url, response)
  else if (route === 'POST /lab/v1/cancel') {
    session.cancel()
    sendJson(response, 200, {})
  } else if (route === 'GET /lab/v1/trace') {
    const from = wholeNumber(url.searchParams.get('from'), 0)
    const limit = wholeNumber(url.searchParams.get('limit'), traceLimitDefault)
    if (from === undefined || limit === undefined) {
      sendStatus(response, 400, 'BadRequest', '"from" and "limit" must be whole numbers')
      return
    }
    sendJson(response, 200, await session.trace(from, Math.min(limit, traceLimitMax)))
  } else {
    sendStatus(response, 404, 'NotFound', `no "${route}" in the lab channel: it has ${routes}`)
  }
}
