import type { BrowserError, PageLoad } from '#engine/lab/traffic/browser'
import { pageBytesMax, redirectsMax } from '#engine/lab/traffic/web-page'
import { Button } from '../base/controls/button'
import { pressBrowser } from '../commands/browser/browser-commands'
import { canRestartForward, restartForward } from '../commands/browser/open-target'
import { Explanation } from '../marks/explanation'
import { useSession } from '../session/owners/contexts'

export const PAGE_SIZE_TEXT = `${pageBytesMax / 2 ** 20} MiB`

const headlines: { readonly [error in BrowserError]: string } = {
  ERR_ADDRESS_UNREACHABLE: "This address can't be reached",
  ERR_BAD_SSL_CLIENT_AUTH_CERT: 'The server needs a client certificate',
  ERR_CERT_AUTHORITY_INVALID: "The server's certificate isn't trusted",
  ERR_CONNECTION_REFUSED: 'The connection was refused',
  ERR_CONNECTION_RESET: 'The connection was closed without a response',
  ERR_CONNECTION_TIMED_OUT: 'The connection timed out',
  ERR_FILE_TOO_BIG: `This browser shows pages of up to ${PAGE_SIZE_TEXT}. Use curl instead.`,
  ERR_INVALID_URL: 'Use an HTTP address, such as http://localhost:8080',
  ERR_NAME_NOT_RESOLVED: "The server's name wasn't found",
  ERR_SSL_PROTOCOL_ERROR: "The server doesn't use HTTPS on this port. Try http:// instead.",
  ERR_TIMED_OUT: 'The server took too long to respond',
  ERR_TOO_MANY_REDIRECTS: `The server redirected more than ${redirectsMax} times`,
}

/** What the browser shows instead of a page. */
export function ErrorPage({
  error,
  load,
}: {
  readonly error: BrowserError
  readonly load: PageLoad
}) {
  const session = useSession()
  const { certificate, cause, lostForward } = load
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
    <div className="flex min-h-0 flex-1 overflow-y-auto px-3 py-1.5" tabIndex={0}>
      <div className="m-auto grid max-w-xl gap-1 wrap-anywhere">
        <div className="flex flex-wrap items-center gap-x-3">
          <h2 className="text-sm font-semibold text-red">{headlines[error]}</h2>
          {certificate && (
            <Button className="h-7" onClick={() => pressBrowser(session, 'acceptCertificate')}>
              Continue anyway
            </Button>
          )}
          {lostForward && canRestartForward(session, lostForward.localPort) && (
            <Button
              className="h-7"
              onClick={() => void restartForward(session, lostForward.localPort)}
            >
              Restart port-forward
            </Button>
          )}
        </div>
        {certificate && (
          <p>
            It is for <b translate="no">{certificate.names.join(', ') || 'no host'}</b>. Its issuer,{' '}
            <b translate="no">{certificate.issuer}</b>, isn't a public authority.
          </p>
        )}
        <Explanation>{cause && <p>{cause}</p>}</Explanation>
      </div>
    </div>
  )
}
