// Runs before the page's own code, and explains what keeps that code from starting: an old browser,
// or a failed download of a file that the HTML links to. It uses only the syntax of ES2017.
{
  const RETRY_MS = 1000

  const showOnly = (text) => {
    const body = document.createElement('body')
    body.setAttribute('role', 'alert')
    body.dataset.testid = 'outage'
    body.style.cssText = 'margin:24px;font:16px/1.5 system-ui,sans-serif'
    body.textContent = text
    document.body = body
  }

  /** Reloads once the host responds, because a browser never requests a failed module again. */
  const reloadWhenReachable = async (url) => {
    const isReachable = () =>
      fetch(url, { cache: 'reload' }).then(
        (response) => response.status < 500 && response.status !== 429 && !response.redirected,
        () => false,
      )
    let hasWaited = false
    while (!(await isReachable())) {
      showOnly('Waiting for the network. Kubarium continues when the connection is back.')
      hasWaited = true
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS))
    }
    const isReload = performance.getEntriesByType('navigation')[0].type === 'reload'
    if (hasWaited || !isReload) location.reload()
    else showOnly(`Kubarium couldn't load ${url}. Reload the page, or tell the site's owner.`)
  }

  let hasFailed = false
  const onError = ({ target }) => {
    const file = target.getAttribute && (target.getAttribute('src') || target.getAttribute('href'))
    // The page's own code links to files by absolute URLs, and handles their failures itself.
    if (hasFailed || !/^\.\/assets\/.*\.(js|css)$/.test(file) || target.rel === 'prefetch') return
    hasFailed = true
    reloadWhenReachable(file)
  }

  const stopWith = (text) => {
    window.stop()
    showOnly(text)
  }

  // Chrome 117, Firefox 128 and Safari 16.4 are the first versions that have both.
  const isSupported =
    window.CSS && CSS.supports('grid-template-columns', 'subgrid') && CSS.registerProperty

  if (!isSupported) {
    stopWith(
      'This browser is too old for Kubarium. Use Chrome or Edge 117, Firefox 128, Safari 16.4, or later.',
    )
  } else if (location.protocol === 'file:') {
    stopWith("Kubarium can't run from a file. Serve this folder with a web server.")
  } else addEventListener('error', onError, true)
}
