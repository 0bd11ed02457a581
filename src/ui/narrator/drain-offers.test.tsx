// @vitest-environment jsdom
import { act } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, it, vi } from 'vitest'
import type { Node } from '../../api/generated/core-v1'
import { drainsStore } from '../commands/machines/drain'
import { lab } from '../kinds/machine/lab-fixture'
import { PageProvider } from '../session/owners/page-provider'
import { sessionFixture } from '../session/owners/session-fixture'
import { DrainRows } from './drain-rows'

it('shows a finished drain for as long as its node is cordoned', async () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  const { session } = sessionFixture(lab([]))
  const { nodes } = session.cluster
  const cordon = (unschedulable: boolean) =>
    act(async () => {
      nodes.put({ metadata: { name: 'worker-1' }, spec: { unschedulable } } as Node)
      for (const notify of nodes.flush()) notify()
    })
  const counts = { total: 2, evicted: 2, skipped: 0, terminating: [], blocked: [] }
  drainsStore(session).setState({ drains: [{ id: 1, node: 'worker-1', phase: 'done', ...counts }] })
  const page = document.createElement('div')
  await act(async () => {
    createRoot(page).render(
      <PageProvider page={session.page}>
        <DrainRows />
      </PageProvider>,
    )
  })
  await cordon(true)
  expect(page.textContent).toContain('No new pods start there until you uncordon it.')
  await cordon(false)
  expect(page.textContent).toBe('')
})
