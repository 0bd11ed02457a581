import { ArrowLeft, Maximize2, Minimize2, RotateCw } from 'lucide-react'
import { type KeyboardEvent, useEffect, useState } from 'react'
import type { BrowserState } from '#engine/lab/traffic/browser'
import { CloseButton } from '../base/controls/close-button'
import { IconButton } from '../base/controls/icon-button'
import { closeBrowser, openPage, pressBrowser } from '../commands/browser/browser-commands'
import { useSession } from '../session/owners/contexts'
import { browserSizeStore } from '../session/view/browser-state'
import { notify } from '../session/view/ui-state'

const CONNECTION_HINT =
  'Each load here opens a new connection. A real browser often keeps one, and then stays with its pod.'

export function BrowserToolbar({ browser }: { readonly browser: BrowserState }) {
  const session = useSession()
  const { isEnlarged } = browserSizeStore.use()
  const toggleReloading = () => {
    pressBrowser(session, browser.keepsReloading ? 'stopReloading' : 'keepReloading')
    if (!browser.keepsReloading) notify(session.page, CONNECTION_HINT)
  }
  return (
    <div className="flex min-h-8 shrink-0 items-center gap-x-0.5 px-1 @max-[400px]:flex-wrap">
      <IconButton
        icon={ArrowLeft}
        label="Previous page"
        className="btn-quiet"
        disabled={!browser.canGoBack}
        onClick={() => pressBrowser(session, 'back')}
      />
      <IconButton
        icon={RotateCw}
        label="Reload page"
        className="btn-quiet"
        onClick={() => pressBrowser(session, 'reload')}
      />
      <AddressField url={browser.url} />
      <label
        className="ml-auto flex h-7 shrink-0 items-center gap-1 px-1.5 whitespace-nowrap"
        title={CONNECTION_HINT}
      >
        <input
          type="checkbox"
          className="accent-accent"
          checked={browser.keepsReloading}
          onChange={toggleReloading}
        />
        Keep reloading
      </label>
      <IconButton
        icon={isEnlarged ? Minimize2 : Maximize2}
        label={isEnlarged ? 'Shrink browser' : 'Enlarge browser'}
        className="btn-quiet"
        onClick={() => browserSizeStore(session.page).setState({ isEnlarged: !isEnlarged })}
      />
      <CloseButton label="Close browser" onClick={() => closeBrowser(session)} />
    </div>
  )
}

function AddressField({ url }: { readonly url: string }) {
  const session = useSession()
  const address = url.replace(/^http:\/\/([^/]*)(\/$)?/, '$1')
  const [text, setText] = useState(address)
  useEffect(() => setText(address), [address])
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Escape' && text !== address) event.stopPropagation()
    else if (event.key === 'Enter' && text.trim()) openPage(session, { url: text.trim() })
    else return
    setText(address)
  }
  return (
    <input
      aria-label="Address"
      inputMode="url"
      enterKeyHint="go"
      autoCapitalize="off"
      autoComplete="off"
      spellCheck={false}
      className="h-6 min-w-0 flex-1 rounded-full bg-grey-soft px-2.5 text-ellipsis @max-[400px]:order-last @max-[400px]:mb-1 @max-[400px]:basis-full"
      value={text}
      onChange={({ target }) => setText(target.value)}
      onFocus={({ target }) => target.select()}
      onKeyDown={onKeyDown}
    />
  )
}
