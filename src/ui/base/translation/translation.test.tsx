// @vitest-environment jsdom
import type { ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { randomStream } from '#engine/sim/random'

const html = document.documentElement
const nodeMembers = Object.getOwnPropertyDescriptors(Node.prototype)
let container: HTMLElement
let render: (content: ReactNode) => void

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  html.lang = 'en'
  html.className = ''
  // A new body also leaves the previous test's observer without events.
  document.body = document.createElement('body')
  container = document.body.appendChild(document.createElement('div'))
  const root = createRoot(container, { onUncaughtError: (error) => expect.unreachable(`${error}`) })
  render = (content) => flushSync(() => root.render(content))
  vi.resetModules()
  ;(await import('./detect-translator')).supportTranslation()
})

afterEach(async () => {
  // Ends the observer of a test that didn't translate.
  html.lang = 'de'
  await microtasks()
  Object.defineProperties(Node.prototype, nodeMembers)
  vi.useRealTimers()
})

const microtasks = () => new Promise((resolve) => setImmediate(resolve))

/** The text nodes that a translator has yet to translate. The "translation" is upper case. */
const textsOf = (element: Element): Text[] =>
  [...element.childNodes].filter(
    (node): node is Text => node instanceof Text && /[a-z]/.test(node.data),
  )

function font(text: string): HTMLElement {
  const element = document.createElement('font')
  element.append(text.toUpperCase())
  return element
}

/** Each function marks the page as its browser does, and translates an element's own text. */
const translators: { readonly [name: string]: (element: Element) => void } = {
  'Chrome, which merges text and splits it into fonts'(element) {
    html.classList.add('translated-ltr')
    element.normalize()
    for (const text of textsOf(element)) text.replaceWith(...text.data.split(/(?= )/).map(font))
  },
  "a translator in the page's JavaScript context, without a mark"(element) {
    for (const text of textsOf(element)) {
      element.insertBefore(font(text.data), text)
      element.removeChild(text)
    }
  },
  'Firefox, which reuses the first text node and appends all children again'(element) {
    html.lang = 'de'
    element.normalize()
    for (const text of textsOf(element)) text.data = text.data.toUpperCase()
    for (const child of [...element.childNodes]) element.append(child)
  },
  'Edge, which writes to text nodes'(element) {
    element.setAttribute('_msttexthash', '1')
    for (const text of textsOf(element)) text.nodeValue = text.data.toUpperCase()
  },
  'Safari, which replaces text nodes and inline elements'(element) {
    html.lang = 'de'
    for (const text of textsOf(element)) text.replaceWith(text.data.toUpperCase())
    if (element.matches('b, span')) element.replaceWith(element.cloneNode(true))
  },
}
const [chrome] = Object.values(translators) as [(element: Element) => void]

function translateOnce(translator: (element: Element) => void): void {
  for (const element of [...container.querySelectorAll('*')].reverse()) {
    if (textsOf(element).length > 0 && !element.closest('[translate="no"]')) translator(element)
  }
}

/** Translates twice, because the page replaces the first translation that it detects with copies. */
async function translate(translator = chrome): Promise<string | null> {
  await microtasks()
  translateOnce(translator)
  await microtasks()
  translateOnce(translator)
  return container.textContent
}

async function show(content: ReactNode): Promise<string | null> {
  render(content)
  return translate()
}

it('changes nothing on a page that is not translated', async () => {
  render(<p>Pod {'web-1'} runs</p>)
  await microtasks()
  expect(container.innerHTML).toBe('<p>Pod web-1 runs</p>')
  expect(Object.getOwnPropertyDescriptors(Node.prototype)).toEqual(nodeMembers)
})

describe.each(Object.entries(translators))('%s', (_, translator) => {
  it('shows and translates each of 60 random updates', async () => {
    const random = randomStream(1, 'updates')
    const word = () => ['one ', 'in 4:52 ', 'in 4:51 ', ' '][random.below(4)]!
    const maybe = (text: string) => (random.chance(600) ? text : '')
    for (let update = 0; update < 60; update += 1) {
      const [first, bold, last, only] = [maybe(word()), maybe(word()), maybe(word()), word()]
      const items = ['x ', 'y ', 'z '].filter(() => random.chance(700))
      if (random.chance(500)) items.reverse()
      const content = (
        <>
          <p>
            {first}and {bold && <b>{bold}</b>}
            {last}
            {items.map((item) => (
              <i key={item}>{item}</i>
            ))}
          </p>
          <h2>{random.chance(800) ? only : <em>{only}</em>}</h2>
        </>
      )
      // No observer has run since the translator's last change.
      render(content)
      const expected = `${first}and ${bold}${last}${items.join('')}${only}`
      expect(await translate(translator)).toBe(expected.toUpperCase())
      vi.runAllTimers()
    }
  })
})

it('works if the page was marked as translated before it rendered', async () => {
  html.classList.add('translated-rtl')
  await microtasks()
  expect(await show(<p>Step {'one'}</p>)).toBe('STEP ONE')
  expect(await show(<p>Step {false}</p>)).toBe('STEP ')
})

it('restores a sentence whose words and elements a translator has reordered', async () => {
  const sentence = (color: string) => (
    <p>
      a <b>{color}</b> pod <a href="#why">why</a>
    </p>
  )
  await show(sentence('red'))
  const [paragraph, bold, link] = container.querySelectorAll('p, b, a')
  bold!.replaceChildren()
  paragraph!.replaceChildren(link!, font(' pod red'), bold!)
  expect(await show(sentence('blue'))).toBe('A BLUE POD WHY')
})

it('restores an inline element that a translator has replaced with a clone', async () => {
  const sentence = (time: string) => (
    <p>
      at{' '}
      <a href="#time">
        <b>{time}</b>
      </a>
    </p>
  )
  await show(sentence('4:52'))
  const link = container.querySelector('a')!
  link.replaceWith(link.cloneNode(true))
  expect(await show(sentence('4:51'))).toBe('AT 4:51')
})

it('ignores a translation that arrives after its text has changed', async () => {
  await show(<p>Step {'one'}</p>)
  render(<p>Step {'two'}</p>)
  await microtasks()
  const requested = document.createTreeWalker(container, NodeFilter.SHOW_TEXT).nextNode() as Text
  render(<p>Step {'three'}</p>)
  requested.replaceWith(font('Step two'))
  expect(await translate()).toBe('STEP THREE')
})

it('keeps the focus on a control in a sentence that changes', async () => {
  const sentence = (text: string) => (
    <p>
      {text} <input />
    </p>
  )
  await show(sentence('before'))
  container.querySelector('input')!.focus()
  expect(await show(sentence('after'))).toBe('AFTER ')
  expect(document.activeElement?.tagName).toBe('INPUT')
})

it('keeps the translation of a sentence while its countdown runs', async () => {
  await show(<p>Replaced in {'4:59'}.</p>)
  for (const time of ['4:58', '4:57', '4:56', '4:55', '4:54']) {
    render(<p>Replaced in {time}.</p>)
    await microtasks()
    expect(container.textContent).toBe(`REPLACED IN ${time}.`)
  }
  expect(await show(<p>Replaced in {'a moment'}.</p>)).toBe('REPLACED IN A MOMENT.')
})

it('leaves text in English while it changes often, and translates it once it rests', async () => {
  const shown = []
  for (let count = 0; count <= 5; count += 1) {
    shown.push(await show(<p>{count} ready</p>))
    vi.advanceTimersByTime(1000)
  }
  expect(shown).toEqual(['0 READY', '1 READY', '2 READY', '3 READY', '4 ready', '5 ready'])
  vi.advanceTimersByTime(1000)
  expect(await translate()).toBe('5 READY')
})

it('leaves code, and a name that React split into several nodes', async () => {
  const content = (
    <p>
      Run <kbd>get pods</kbd> on {'worker'}-{1} <em translate="no">now</em>
    </p>
  )
  expect(await show(content)).toBe('RUN get pods ON worker-1 now')
})
