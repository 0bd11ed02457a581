// The students' address, large enough for the back row.
import { useMemo, useState } from 'react'
import { renderSVG } from 'uqr'
import { type ClassInfo, JOIN_PATH } from '#teaching/live-class/messages'
import { onlineIn } from '#teaching/live-class/room'
import { Button } from '../../base/controls/button'
import { RadioButtons } from '../../base/controls/fields'
import { isLoopback } from '../../base/modes/loopback'
import { ClipboardButton } from '../../base/sharing/clipboard-button'
import { formatCount } from '../../base/words'
import { useTeacher } from './teacher'

/** The light page's URLs. If the teacher came through a proxy or the network, students do too. */
function joinUrls({ localUrl, networkUrls }: ClassInfo): readonly string[] {
  const { hostname, port, pathname, href } = location
  const isAtRelay = port === new URL(localUrl).port && /^\/[^/]*$/.test(pathname)
  const bases = isLoopback(hostname) && isAtRelay && networkUrls.length > 0 ? networkUrls : [href]
  return bases.map((base) => new URL(JOIN_PATH, base).href)
}

export function InviteView({ info, onDone }: { readonly info: ClassInfo; onDone(): void }) {
  const count = useTeacher(({ room }) => onlineIn(room).length)
  const isClosed = useTeacher(({ room }) => room.isClosed)
  const urls = joinUrls(info)
  const [chosen, setChosen] = useState('')
  const url = urls.find((one) => one === chosen) ?? urls[0]!
  const link = `${url}#${info.code}`
  const qrCode = useMemo(() => renderSVG(link, { border: 3 }), [link])
  return (
    <div className="flex flex-wrap items-center justify-center gap-x-8 gap-y-4">
      <img
        src={`data:image/svg+xml,${encodeURIComponent(qrCode)}`}
        alt="QR code of the students' address"
        className="size-[min(52vh/var(--type),72vw)] rounded-xl [image-rendering:pixelated]"
      />
      <div className="grid min-w-60 flex-1 justify-items-start gap-4">
        <p className="text-base text-muted">Scan the code, or open this address:</p>
        <p
          translate="no"
          data-testid="join-link"
          className="font-mono text-[calc(clamp(18px,2.7vw,38px)/var(--type))] leading-tight font-semibold wrap-anywhere presenter:text-[calc(2.9vw/var(--type))]"
        >
          {new URL(url).origin}
          <span className="inline-block">{new URL(url).pathname}</span>
          <span className="block text-[2em] text-accent">#{info.code}</span>
        </p>
        {urls.length > 1 && (
          <RadioButtons<string>
            label="Your computer's address on the students' network"
            value={url}
            choices={urls.map((value) => ({ value, label: new URL(value).hostname }))}
            onChange={setChosen}
          />
        )}
        {isLoopback(new URL(url).hostname) && (
          <p role="note" className="rounded-lg bg-amber-soft p-2 text-amber">
            This address works only on this computer. Join a network, and start the class without
            --host.
          </p>
        )}
        <p role="status" className="text-lg font-semibold">
          {formatCount(count, 'student')} joined.{isClosed && ' The class is closed to newcomers.'}
        </p>
        <div className="flex flex-wrap items-center gap-2">
          <Button variant="primary" onClick={onDone}>
            See the room
          </Button>
          <ClipboardButton label="Copy address" text={link} />
        </div>
      </div>
    </div>
  )
}
