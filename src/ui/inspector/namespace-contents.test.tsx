// @vitest-environment jsdom
import { act } from 'react'
import { createRoot } from 'react-dom/client'
import { beforeEach, expect, it, vi } from 'vitest'
import type { ApiRequest } from '#engine/client/request'
import { lab } from '../kinds/machine/lab-fixture'
import { PageProvider } from '../session/owners/page-provider'
import { sessionFixture } from '../session/owners/session-fixture'
import { NamespaceContents } from './namespace-contents'

beforeEach(() => vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true))

/** Renders the section with an API server that responds with `respond`, and returns its text. */
async function textWith(respond: (path: string) => object): Promise<string> {
  const engine = { transport: { send: async ({ path }: ApiRequest) => respond(path) } }
  const container = document.createElement('div')
  const shown = (
    <PageProvider page={sessionFixture(lab([]), { engine }).session.page}>
      <NamespaceContents namespace="shop" />
    </PageProvider>
  )
  await act(async () => createRoot(container).render(shown))
  return container.textContent
}

const empty = { status: 200, body: { items: [] } }

it('shows the error instead of "No objects" while the API is down', async () => {
  const text = await textWith(() => ({ status: 0, body: { message: 'connection refused' } }))
  expect(text).toContain("The API server didn't respond: connection refused.")
  expect(text).not.toContain('No objects')
})

it('treats a kind that is not installed as empty', async () => {
  const text = await textWith((path) => (path.includes('gateway') ? { status: 404 } : empty))
  expect(text).toContain('No objects')
})

it('says when a list is cut off', async () => {
  const items = ['a', 'b'].map((name) => ({ metadata: { name, namespace: 'shop' } }))
  const page = { status: 200, body: { items, metadata: { continue: 'next' } } }
  const text = await textWith((path) => (path.endsWith('/secrets') ? page : empty))
  expect(text).toContain('More than 2 Secrets')
})
