import { afterEach, expect, it, vi } from 'vitest'
import { copyPendingText } from './clipboard'

class Item {
  readonly data: Record<string, Promise<Blob>>
  constructor(data: Item['data']) {
    this.data = data
  }
}

/** WebKit's clipboard, which refuses every call outside the handler of a gesture. */
function stubWebKit() {
  const clipboard = {
    text: 'earlier',
    isInGesture: false,
    async writeText(text: string) {
      if (!clipboard.isInGesture) throw new Error('NotAllowedError')
      clipboard.text = text
    },
    async write([item]: readonly Item[]) {
      if (!clipboard.isInGesture) throw new Error('NotAllowedError')
      clipboard.text = await (await item!.data['text/plain']!).text()
    },
    click(pending: Promise<string | undefined>) {
      clipboard.isInGesture = true
      const isCopied = copyPendingText(pending)
      clipboard.isInGesture = false
      return isCopied
    },
  }
  vi.stubGlobal('navigator', { clipboard })
  vi.stubGlobal('ClipboardItem', Item)
  vi.stubGlobal('document', { execCommand: () => false })
  for (const name of ['addEventListener', 'removeEventListener']) vi.stubGlobal(name, () => {})
  return clipboard
}

afterEach(() => vi.unstubAllGlobals())

it('copies text that is ready only after the gesture', async () => {
  const clipboard = stubWebKit()
  expect(await clipboard.click(Promise.resolve('link'))).toBe(true)
  expect(clipboard.text).toBe('link')
})

it('leaves the clipboard alone without text, after a failure and after a refusal', async () => {
  const clipboard = stubWebKit()
  expect(await clipboard.click(Promise.resolve(undefined))).toBe(false)
  await expect(clipboard.click(Promise.reject(new Error('no engine')))).rejects.toThrow('no engine')
  expect(await copyPendingText(Promise.resolve('link'))).toBe(false)
  expect(clipboard.text).toBe('earlier')
})

it('writes plain text in a browser without ClipboardItem', async () => {
  const writeText = vi.fn(async () => {})
  vi.stubGlobal('navigator', { clipboard: { writeText } })
  expect(await copyPendingText(Promise.resolve('link'))).toBe(true)
  expect(writeText).toHaveBeenCalledWith('link')
})
