import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Relation } from '#engine/explain/references/reference'
import { brokenFrameRules, FRAMED } from '../../../../testing/layouts/app-frames'
import { inflate, overlaps, type Rect } from '../../../base/rect'
import type { GraphEdge, GraphNode, NodeRole } from '../../../kinds/graph/graph'
import { appMap, CALLS_MAX, type DrawnMap } from '../app-map'
import { type AppLayout, type Size, segmentsOf } from '../layout/map'
import { CARD_SIZES, layOutCard } from './card-layout'
import { needsCompact } from './detail'
import { foldMap } from './fold'
import { layOutCompact } from './place'

const PRESENTER = { width: 853, height: 325 }
const PRESENTER_WITH_TERMINAL = { width: 429, height: 372 }
const PLAYER = { width: 800, height: 330 }
const LAPTOP = { width: 940, height: 556 }
const PHONE = { width: 390, height: 580 }
const FRAMES = [PRESENTER, PLAYER, LAPTOP, PHONE]

const ROLES: Record<string, NodeRole> = {
  Deployment: 'workload',
  Pod: 'workload',
  Service: 'service',
}

function node(id: string): GraphNode {
  const [kind = '', name = ''] = id.split(' ')
  const role = ROLES[kind] ?? 'attachment'
  const subject = { kind: 'object', key: id } as const
  return { id, kind, namespace: 'default', name, role, presence: 'live', subject }
}

function edge(from: string, relation: Relation, to: string, more = {}): GraphEdge {
  return { id: `${from} ${relation} ${to}`, from, to, relation, label: '', isDraft: false, ...more }
}

const annotated = { call: { source: { type: 'annotation' } } }

/** Builds an app from lines such as `web>api,db`. Visitors go to the first workload. */
function appOf(
  lines: readonly string[],
  extra: readonly GraphEdge[] = [],
  call: object = annotated,
) {
  const names = [...new Set(lines.flatMap((line) => line.split(/[>,]/)))]
  const calls = lines.flatMap((line) => {
    const [from, ...targets] = line.split(/[>,]/)
    return targets.map((to) => edge(`Deployment ${from}`, 'calls', `Service ${to}`, call))
  })
  const own = names.flatMap((name) => [
    edge(`Service ${name}`, 'selects', `Deployment ${name}`),
    edge(`Deployment ${name}`, 'uses', `ServiceAccount ${name}`),
  ])
  const edges = [...new Map([...own, ...calls, ...extra].map((one) => [one.id, one])).values()]
  const nodes = [...new Set(edges.flatMap(({ from, to }) => [from, to]))].sort().map(node)
  const visited = [{ id: `Service ${names[0]}` }]
  return appMap({ nodes, edges }, { groups: [], pastCalls: [], visited })
}

const fold = (map: DrawnMap) => foldMap(map, { kept: [], titleWidth: (text) => 7.2 * text.length })
/** Moves each workload of a folded map into a namespace's frame, or out of all. */
const framed = (map: DrawnMap, namespaceAt: (index: number) => string | undefined): DrawnMap => ({
  ...map,
  namespaces: FRAMED,
  cards: map.cards.map((card, index) =>
    card.role === 'visitors' ? card : { ...card, namespace: namespaceAt(index) },
  ),
})
const times = <T>(length: number, item: (index: number) => T) =>
  Array.from({ length }, (_, index) => item(index))
const collisions = (rects: readonly Rect[]) =>
  rects.filter((a, index) => rects.slice(0, index).some((b) => overlaps(a, b)))

const LONG_NAMES = [
  'web>products-and-prices,currencies,baskets,suggestions-for-you,parcels,checkout,banners',
  'checkout>products-and-prices,parcels,payments,confirmations,currencies,baskets',
  'suggestions-for-you>products-and-prices',
  'baskets>basket-cache',
  'load-generator>web',
]
const APPS = {
  'long names': LONG_NAMES,
  'a diamond': [
    'web>a,b,orders,c,d',
    'orders>b,e,f,g,h,db',
    'b>cache',
    'd>a',
    'a>h',
    'e>db',
    'c>db',
  ],
  'no calls': times(12, (index) => `service-${index}`),
  'one gateway': [`gateway>${times(11, (index) => `service-${index}`)}`],
  'a circle': times(8, (index) => `service-${index}>service-${(index + 1) % 8}`),
}

/** Returns the links whose wires don't join their cards, or run through a card or off the stage. */
function strayLinks({ links }: DrawnMap, { cards, wires, width }: AppLayout) {
  return links.filter(({ id, from, to }) => {
    const segments = segmentsOf(wires.get(id)!.points)
    const isStray = (part: Rect) =>
      part.x < 0 ||
      part.x + part.width > width ||
      [...cards.values()].some((card) => overlaps(inflate(card, -0.01), part))
    const touches = (card: string, part: Rect) => overlaps(inflate(cards.get(card)!, 1), part)
    return segments.some(isStray) || !touches(from, segments[0]!) || !touches(to, segments.at(-1)!)
  })
}

describe('the layout of a compact map', () => {
  const cases = Object.entries(APPS).flatMap(([name, lines]) =>
    FRAMES.map((frame) => ({ name, lines, ...frame })),
  )
  it.each(cases)('fits $name at $width × $height', ({ lines, width, height }) => {
    const map = fold(appOf(lines))
    const layout = layOutCompact(map, { width, height })
    expect(layout.height).toBeLessThanOrEqual(height)
    expect(strayLinks(map, layout)).toEqual([])
    const cut = map.cards.filter((card) => layout.cards.get(card.id)!.width < card.width!)
    if (width > PHONE.width) expect(cut).toEqual([])
  })

  it('reads from the entry to the data', () => {
    const { cards } = layOutCompact(fold(appOf(LONG_NAMES)), LAPTOP)
    const xs = ['web', 'checkout', 'baskets', 'basket-cache'].map(
      (name) => cards.get(`Deployment ${name}`)!.x,
    )
    expect(xs).toEqual([...new Set(xs)].sort((a, b) => a - b))
  })

  it('keeps the cards apart, and every wire off them', () => {
    const name = fc.nat(19).map((index) => `s${'x'.repeat(index)}`)
    const line = fc.array(name, { minLength: 1, maxLength: 5 }).map((names) => names.join())
    const apps = fc.array(line, { minLength: 1, maxLength: 16, size: 'max' })
    fc.assert(
      fc.property(apps, fc.constantFrom(...FRAMES), (lines, frame) => {
        const map = fold(appOf(lines))
        const layout = layOutCompact(map, frame)
        expect([...layout.cards.keys()].sort()).toEqual(map.cards.map(({ id }) => id).sort())
        expect(collisions([...layout.cards.values()])).toEqual([])
        expect(strayLinks(map, layout)).toEqual([])
      }),
      { numRuns: 40 },
    )
  })

  it('frames the cards of each namespace, and keeps the wires between the frames off all cards', () => {
    const line = fc.array(fc.nat(11), { minLength: 1, maxLength: 3 }).map((names) => names.join())
    const apps = fc.array(line, { minLength: 1, maxLength: 10 })
    const places = fc.array(fc.constantFrom(...FRAMED, undefined), { minLength: 13 })
    fc.assert(
      fc.property(apps, places, fc.constantFrom(...FRAMES), (lines, namespaces, frame) => {
        const map = framed(fold(appOf(lines)), (index) => namespaces[index])
        const layout = layOutCompact(map, frame)
        expect(brokenFrameRules(map, layout)).toEqual([])
        expect(collisions([...layout.cards.values()])).toEqual([])
        expect(strayLinks(map, layout)).toEqual([])
      }),
      { numRuns: 40 },
    )
  })

  it.each([...FRAMES, PRESENTER_WITH_TERMINAL])(
    'fits two namespaces at $width × $height',
    (frame) => {
      const map = framed(fold(appOf(['a>b', 'c>d'])), (index) => FRAMED[index > 2 ? 1 : 0])
      const { height } = layOutCompact({ ...map, namespaces: FRAMED.slice(0, 2) }, frame)
      expect(height).toBeLessThanOrEqual(frame.height)
    },
  )

  it('keeps every card in place when observed calls stop', () => {
    const busy = fold(appOf(LONG_NAMES))
    const idle = { ...busy, links: busy.links.filter(({ type }) => type !== 'call') }
    expect(layOutCompact(idle, LAPTOP).cards).toEqual(layOutCompact(busy, LAPTOP).cards)
  })

  it('draws a bounded number of the calls among 200 services, and the broken ones first', () => {
    const names = times(200, (index) => `s${index}`)
    const lines = names.map((name) => `${name}>${names.slice(0, 50)}`)
    const broken = edge('Deployment s99', 'calls', 'Service gone', { problem: {} })
    const map = fold(appOf(lines, [broken]))
    expect(map.omittedCalls).toBe(200 * 50 + 1 - CALLS_MAX)
    const { wires } = layOutCompact(map, LAPTOP)
    expect(wires.size).toBeLessThanOrEqual(CALLS_MAX + 1)
    expect(wires.has(broken.id)).toBe(true)
  })
})

describe('folding', () => {
  const marksOf = ({ objects }: DrawnMap, name: string) => {
    const { services, marks } = objects.get(`Deployment ${name}`)!.folded!
    return [...services, ...marks].map(({ card }) => card.id)
  }
  const shared = ['web', 'api'].map((name) => edge(`Deployment ${name}`, 'uses', 'Secret key'))

  it('puts each object on the cards that it serves, and keeps each relation once', () => {
    const binding = ['ServiceAccount api', 'Role r'].map((to) =>
      edge('RoleBinding b', 'grants', to),
    )
    const whole = appOf(['web>api,web'], [...shared, ...binding])
    const map = fold(whole)
    expect([...map.objects.keys()]).toEqual(['Deployment api', 'Deployment web'])
    expect(marksOf(map, 'web')).toEqual(['Service web', 'Secret key', 'ServiceAccount web'])
    expect(marksOf(map, 'api')).toContain('Role r')
    const marks = [...map.objects.values()].flatMap(({ folded }) => Object.values(folded!).flat())
    const drawn = [...map.links, ...marks.flatMap(({ links }) => links)]
    expect(drawn.map(({ id }) => id).sort()).toEqual(whole.links.map(({ id }) => id).sort())
  })

  it('leaves the card of a broken reference, and of a Service with two workloads', () => {
    const extra = [
      edge('Deployment web', 'uses', 'Secret key', { problem: {} }),
      edge('Service api', 'selects', 'Deployment canary'),
    ]
    const { objects } = fold(appOf(['web>api'], extra))
    expect([...objects.keys()].filter((id) => !id.startsWith('Deployment'))).toEqual([
      'Secret key',
      'Service api',
    ])
  })
})

describe('the choice of detail', () => {
  const barePod = edge('Pod test', 'calls', 'Service s0', annotated)
  const chain = (length: number) => times(length - 1, (index) => `s${index}>s${index + 1}`)
  it.each<[string, DrawnMap, Size, boolean]>([
    ['three tiers on a projector', appOf(chain(3)), PRESENTER, false],
    ['three tiers on a phone', appOf(chain(3)), PHONE, false],
    ['five workloads without calls', appOf(times(5, String)), LAPTOP, false],
    ['five workloads with observed calls', appOf(chain(5), [], {}), LAPTOP, false],
    ['four workloads and a bare pod', appOf(chain(4), [barePod]), LAPTOP, false],
    ['five workloads with annotated calls', appOf(chain(5)), LAPTOP, true],
    ['twelve workloads without calls', appOf(APPS['no calls']), LAPTOP, true],
  ])('for %s', (_, map, frame, isCompact) => {
    expect(needsCompact(map, frame, false)).toBe(isCompact)
  })
})

it("keeps the items of a compact card apart, and inside it unless they're in its list", () => {
  const content = fc.record({
    services: fc.nat(2),
    marks: fc.nat(12),
    pods: fc.nat(30),
    isStandIn: fc.boolean(),
  })
  fc.assert(
    fc.property(content, fc.constantFrom(...CARD_SIZES), fc.nat(110), (counts, least, more) => {
      const card = { x: 0, y: 0, width: least.width + more, height: least.height }
      const layout = layOutCard(counts, card)
      const { services, name, standIn, tiles, marks, shownMarks } = layout
      const rects = [services, name, standIn ?? [], layout.more ?? [], tiles].flat()
      const outside = [...rects, ...marks].filter(
        ({ x, y, width, height }) => x + width > card.width || y + height > card.height,
      )
      expect(collisions([...rects, ...marks])).toEqual([])
      expect(outside).toEqual(marks.slice(shownMarks))
    }),
  )
})
