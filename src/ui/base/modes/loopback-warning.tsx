import { TriangleAlert } from 'lucide-react'
import { isLoopback } from './loopback'

/** Warns that a link to this page won't open on another computer. */
export function LoopbackWarning() {
  const { hostname } = location
  if (!isLoopback(hostname)) return null
  return (
    <div
      role="note"
      data-testid="loopback-warning"
      className="flex gap-2.5 rounded-lg bg-amber-soft p-3"
    >
      <TriangleAlert size={15} aria-hidden className="mt-0.5 shrink-0 text-amber" />
      <div className="grid gap-1.5 [&_code]:font-mono [&_code]:text-xs [&_code]:whitespace-nowrap">
        <p className="font-semibold text-amber">Links to {hostname} work only on this computer.</p>
        <p>
          For a class, serve the page with <code>npm start -- --host 0.0.0.0</code>, or publish the
          files from <code>npm run export -- site</code>. Then replace everything before the # in
          your link with the new address.
        </p>
      </div>
    </div>
  )
}
