import { expect, it } from 'vitest'
import { renderPage } from '../../../testing/page/page'
import { setExercise } from '../../session/teaching/spoilers'
import { direct } from '../../session/view/direction-state'

async function openCluster() {
  const page = await renderPage({ spec: { masters: 1 } })
  const run = async (line: string) => {
    await page.command({ type: 'typeLine', session: 'test', line })
    await page.advance('10s')
  }
  const names = (id: string) => page.all(id).map(({ dataset }) => dataset.name)
  return { page, run, names }
}

it("frames the user's namespaces, also empty ones, in place of their chips", async () => {
  const { page, run, names } = await openCluster()
  await run('kubectl create namespace dev; kubectl create namespace prod')
  await page.shows(() => expect(names('namespace')).toEqual(['dev', 'prod']))
  await run('for n in dev prod; do kubectl -n $n run hello --image=nginx; done')
  await run('kubectl -n dev create quota few --hard=pods=1; kubectl -n dev create sa robot')
  expect(names('workload')).toEqual(['Other pods', 'Other pods'])
  expect(page.all('pod', { name: 'hello' })).toHaveLength(2)
  expect(page.text('quota')).toMatch(/^Quota:.* full$/)
  expect(page.all('more-deployments')).toEqual([])
  setExercise(page.owner, 0)
  await page.wait()
  expect(page.text('quota')).toBe('Quota: pods 1 of 1')
  setExercise(page.owner, undefined)

  await run('kubectl delete namespace dev prod')
  await page.until(() => expect(names('namespace')).toEqual([]))
})

it('dims the other rows under a focus on two namespaces, and hides them under one on one', async () => {
  const { page, run, names } = await openCluster()
  await run(
    'for n in a b c; do kubectl create ns $n; kubectl -n $n create deploy in-$n --image=nginx; done',
  )
  const focusOn = async (...namespaces: string[]) => {
    const focus = namespaces.map(
      (namespace) => ({ type: 'objects', resource: 'deployments', namespace }) as const,
    )
    direct(page.owner, 'lesson', { view: 'machines', focus })
    await page.wait()
  }
  await focusOn('a', 'b')
  expect(names('deployment')).toEqual(['in-a', 'in-b', 'in-c'])
  expect(names('row-veil')).toEqual(['in-c'])
  await focusOn('a')
  expect(names('deployment')).toEqual(['in-a'])
})

it('folds many frames, counts what is broken in them, and opens one by its button', async () => {
  const { page, run, names } = await openCluster()
  await run('kubectl create ns team-2; kubectl -n team-2 create deploy bad --image=nginx:none')
  await run(
    'for n in 1 3 4 5 6 7 8 9; do kubectl create ns team-$n; kubectl -n team-$n create deploy web-$n --image=nginx --replicas=0; done',
  )
  await page.shows(() => expect(names('deployment')).toContain('web-1'))
  expect(names('deployment')).not.toContain('bad')
  const button = page.all('frame-fold').find(({ ariaLabel }) => ariaLabel?.endsWith('team-2'))!
  expect(button.textContent).toBe('1 workload1 broken')
  await page.click(button)
  expect(names('deployment')).toContain('bad')
})
