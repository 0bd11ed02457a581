import { expect, it } from 'vitest'
import { web } from '../../testing/page/manifests'
import { renderPage } from '../../testing/page/page'
import { definitionOf } from '../kinds/definitions'
import { kindOfPlural } from '../session/objects/object-path'
import { BUILT_IN_RESOURCES } from '../session/objects/other-kinds'
import { setExercise } from '../session/teaching/spoilers'
import { viewStore } from '../session/view/view-settings'
import { definedAt } from './noun-tips'

/** The page watches none of these, so they never get a card. */
const UNWATCHED = 'ComponentStatus CSIStorageCapacity IPAddress ResourceSlice'

it('defines every kind that can have a card, in one sentence', () => {
  const kinds = [...BUILT_IN_RESOURCES.values()]
    .flatMap(({ resource }) => kindOfPlural(resource) ?? [])
    .filter((kind) => !/^[^.]+\.$/.test(definitionOf(kind) ?? ''))
  expect(kinds.sort()).toEqual(UNWATCHED.split(' ').sort())
  expect(definitionOf('Service.serving.knative.dev')).toMatch(/^A custom resource/)
})

it('defines every item of both views, unless explanations are hidden', async () => {
  const page = await renderPage()
  await page.apply(web(2, 'nginx:1.27'))
  await page.settle()
  await page.apply(web(2, 'nginx:no-such'))
  await page.advance('10s')
  const definition = (element: Element) => definedAt(page.owner, element)?.definition
  const undefinedItems = () =>
    [...document.querySelectorAll<HTMLElement>('[data-subject], [data-noun]')]
      .filter((item) => !definition(item))
      .map(({ dataset }) => dataset.noun ?? dataset.subject)
      .filter((id) => !/^(wire|button):/.test(id!))
  expect(undefinedItems()).toEqual([])
  const worker = page.machine('worker-1')
  expect(definition(worker)).toMatch(/^A worker/)
  expect(definition(worker.querySelector('.power-button')!)).toBeUndefined()
  expect(page.has('dns')).toBe(false)
  expect(definition(page.all('workload')[0]!)).toMatch(/^A ReplicaSet/)
  viewStore(page.owner).setState({ showSystem: true })
  await page.shows(() => expect(definition(page.get('dns'))).toMatch(/^The cluster's DNS/))
  viewStore(page.owner).setState({ showSystem: false })

  await page.press('a', document.body)
  await page.until(() => expect(page.has('app-card')).toBe(true))
  expect(undefinedItems()).toEqual([])
  setExercise(page.owner, 0)
  expect(definition(page.all('app-card')[0]!)).toBeUndefined()
})
