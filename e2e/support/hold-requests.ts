import type { Page } from '@playwright/test'

/** Delays the requests whose URL matches. Returns the function that lets them continue. */
export async function holdRequests(page: Page, url: string | RegExp): Promise<() => void> {
  let release = () => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route(url, (route) => released.then(() => route.continue()))
  return release
}
