import type { Page } from '@playwright/test'

/**
 * Deletes pods at a fixed rate, so that their ReplicaSets keep replacing them. Returns a function
 * that stops the churn and resolves to the pod watch events per second.
 */
export async function startChurn(
  page: Page,
  deletesPerSecond: number,
): Promise<() => Promise<number>> {
  await page.evaluate(async (perSecond) => {
    const path = '/api/v1/namespaces/default/pods'
    const list = async () => {
      const { body } = await window.benchSend({ method: 'GET', path })
      const { items } = body as unknown as { items: { metadata: { name: string } }[] }
      return items.map(({ metadata }) => metadata.name)
    }
    let names = await list()
    let next = 0
    const nextName = () => {
      const name = names[(next * 7919) % names.length]
      next += 1
      if (next >= names.length) {
        next = 0
        void list().then((currentNames) => {
          names = currentNames
        })
      }
      return name
    }
    const startTime = performance.now()
    const eventsBefore = window.benchEvents.Pod ?? 0
    const timer = setInterval(() => {
      void window.benchSend({ method: 'DELETE', path: `${path}/${nextName()}` })
    }, 1000 / perSecond)
    Object.assign(window, {
      benchStopChurn: () => {
        clearInterval(timer)
        const seconds = (performance.now() - startTime) / 1000
        return ((window.benchEvents.Pod ?? 0) - eventsBefore) / seconds
      },
    })
  }, deletesPerSecond)
  return () =>
    page.evaluate(() => (window as unknown as { benchStopChurn(): number }).benchStopChurn())
}
