// Checks that the stage draws what a step's `focus` names: whole, in view and undimmed.
import type { Page } from '@playwright/test'
import type { CustomResourceDefinition } from '#engine/api/generated/apiextensions-v1'
import { type KubeObject, keyOf, resourcePath } from '#engine/api/object'
import type { ObjectsTarget, StageTarget } from '#engine/lab/lessons/stage-direction'
import { matchesMachine, objectMatcher, resolveResource } from '#engine/lab/lessons/stage-targets'
import type { LabState } from '#engine/lab/state'
import { subjectOfPath } from '../../src/ui/session/objects/object-path'
import { subjectId } from '../../src/ui/session/subject'

/** One thing that must be drawn. One element that matches `selector` is enough. */
export interface ExpectedElement {
  readonly name: string
  readonly selector: string
}

const card = (id: string) => `.stage [data-subject="${id}"]`

const storedObjects = (page: Page, kind: string) =>
  page.evaluate((one) => window.callLab('objects', [one]), kind)

/** An object has a card, or else a close-up is about it. */
async function objectSubjects(
  page: Page,
  target: ObjectsTarget,
): Promise<readonly ExpectedElement[]> {
  const definitions = resolveResource(target.resource)
    ? []
    : await storedObjects(page, 'CustomResourceDefinition')
  const resource = resolveResource(target.resource, definitions as CustomResourceDefinition[])
  if (!resource) return []
  const isApiService = (one: KubeObject) => !target.name && keyOf(one) === 'default/kubernetes'
  const objects = await storedObjects(page, resource.kind)
  return objects
    .filter((one) => objectMatcher(target)(one) && !isApiService(one))
    .map(({ apiVersion = '', metadata }) => {
      const version = apiVersion.split('/').at(-1)!
      const path = resourcePath(
        { ...resource, version, namespaced: !!metadata.namespace },
        metadata,
      )
      const id = subjectId(subjectOfPath(path))
      const selector = `${card(id)}, .close-up[data-cards~="${id}"]`
      return { name: `${resource.kind} ${metadata.name}`, selector }
    })
}

const hasVisitors = ({ traffic }: LabState) => traffic !== undefined

/** Returns what a target names at this moment. Empty if that doesn't exist yet, or any more. */
export async function subjectsOf(
  page: Page,
  target: StageTarget,
): Promise<readonly ExpectedElement[]> {
  const labState = () => page.evaluate(() => window.callLab('state'))
  switch (target.type) {
    case 'objects':
      return objectSubjects(page, target)
    case 'machines':
      return (await labState()).machines
        .filter(({ role }) => target.id ?? ['master', 'worker'].includes(role))
        .filter((machine) => matchesMachine(target, machine))
        .map(({ id }) => ({ name: id, selector: card(`machine:${id}`) }))
    case 'component': {
      const { component, machine } = target
      const selector = machine
        ? card(`component:${machine}/${component}`)
        : `.stage [data-subject^="component:"][data-subject$="/${component}"]`
      return [{ name: component, selector }]
    }
    case 'visitors':
      return hasVisitors(await labState())
        ? [{ name: 'Visitors', selector: '.stage [data-testid="visitors"]' }]
        : []
    case 'kubectl':
      return [{ name: 'You', selector: '.stage [data-testid="you"]' }]
    case 'cloud':
      return [{ name: 'The cloud', selector: '.stage [data-testid="provider"]' }]
  }
}

/** Runs in the page. Returns a sentence for each subject that the audience can't see well. */
export function hiddenSubjects(subjects: readonly ExpectedElement[]): readonly string[] {
  /** The excess that rounding and a border can cause, in pixels. */
  const tolerance = 2
  const parentsOf = ({ parentElement: parent }: Element): Element[] =>
    parent ? [parent, ...parentsOf(parent)] : []
  const contains = (outer: DOMRect, inner: DOMRect) =>
    Math.max(outer.top - inner.top, inner.bottom - outer.bottom) <= tolerance &&
    Math.max(outer.left - inner.left, inner.right - outer.right) <= tolerance
  const faultOf = (element: Element) => {
    const box = element.getBoundingClientRect()
    const isVisible = element.checkVisibility({ opacityProperty: true, visibilityProperty: true })
    if (!isVisible || box.width * box.height === 0) return "isn't drawn"
    if (element.matches('.app-mark')) return 'is folded to an icon'
    const frames = parentsOf(element).filter((one) => getComputedStyle(one).overflow !== 'visible')
    const rooms = [document.documentElement, ...frames].map((one) => one.getBoundingClientRect())
    if (!rooms.every((room) => contains(room, box))) return "isn't whole in view"
    const inFront = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)
    if (!inFront?.closest('.react-flow, .close-up')) return 'is covered'
    const isVeiled = [...document.querySelectorAll('[data-testid="row-veil"]')].some((veil) =>
      contains(veil.getBoundingClientRect(), box),
    )
    return isVeiled || element.closest('[data-dim]') ? 'is dimmed' : undefined
  }
  return subjects.flatMap(({ name, selector }) => {
    const faults = [...document.querySelectorAll(selector)].map(faultOf)
    return faults.includes(undefined) ? [] : `${name} ${faults[0] ?? "isn't drawn"}`
  })
}
