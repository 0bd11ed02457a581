import { expect, test } from 'vitest'
import type { Transport } from '#engine/client/transport'
import { type LabChannel, type LabMethod, labMethods } from '#engine/lab/lab'
import { forwardCalls, invoke, type LabCall } from './lab-calls'
import { EngineLink, labOver } from './link'
import type { ClientRequest } from './protocol'
import { RequestHandler } from './request-handler'

/** Connects a client to a lab channel that records its calls, and returns their methods' names. */
function connect() {
  const received: LabCall[] = []
  const lab = forwardCalls(async (call) => received.push(call) && call.method) as LabChannel
  const handler = new RequestHandler({ lab, transport: {} as Transport }, (message) =>
    link.receive(structuredClone(message)),
  )
  const link: EngineLink = new EngineLink({
    post: (message) => void handler.handle(structuredClone(message) as ClientRequest),
    close: () => {},
  })
  return { link, client: labOver(link), received }
}

test.each(Object.entries(labMethods))('%s crosses a port as a %s', async (method, kind) => {
  const { client, received } = connect()
  const result = await Reflect.apply(client[method as LabMethod], client, [1, { two: 2 }])
  expect(received).toEqual([{ method, args: [1, { two: 2 }] }])
  expect(result).toBe(kind === 'setting' ? undefined : method)
})

test('a call to a closed engine rejects, unless it is a setting', async () => {
  const { link, client } = connect()
  link.close('closed')
  expect(client.cancel()).toBeUndefined()
  await expect(client.state()).rejects.toThrow('closed')
})

test("a message can't call an engine's other methods", () => {
  const engine = { ...connect().client, close: expect.unreachable }
  const call = JSON.parse('{ "method": "close", "args": [] }')
  expect(() => invoke(engine, call)).toThrow('the lab channel has no method "close"')
})
