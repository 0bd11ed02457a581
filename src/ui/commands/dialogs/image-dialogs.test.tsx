// @vitest-environment jsdom
import { act, type ReactNode } from 'react'
import { createRoot, type Root } from 'react-dom/client'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { LabCommand } from '#engine/lab/commands/commands'
import { lab } from '../../kinds/machine/lab-fixture'
import { PageProvider } from '../../session/owners/page-provider'
import { sessionFixture } from '../../session/owners/session-fixture'
import { emptyForm } from '../workloads/describe-image'
import { BuildImageDialog } from './build-image-dialog'
import { DescribeImageDialog } from './describe-image-dialog'

const sent: LabCommand[] = []
const command = async (commands: readonly LabCommand[]) => {
  sent.push(...commands)
  return commands.map(() => ({ ok: false, time: 0, error: 'enough' }))
}
const { session } = sessionFixture(lab([]), { engine: { lab: { command } } })

let page: Root
beforeEach(() => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  vi.stubGlobal('CSS', { escape: (text: string) => text })
  page = createRoot(document.body.appendChild(document.createElement('div')))
})
afterEach(() => act(async () => page.unmount()))

const show = (dialog: ReactNode) =>
  act(async () => page.render(<PageProvider page={session.page}>{dialog}</PageProvider>))

/** Types into the field whose label starts with `label`. */
function type(label: string, text: string) {
  const labels = [...document.querySelectorAll('label')]
  const input = labels
    .find((element) => element.textContent?.startsWith(label))
    ?.querySelector('input')
  const { set } = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value') ?? {}
  return act(async () => {
    set?.call(input, text)
    input?.dispatchEvent(new Event('input', { bubbles: true }))
  })
}

const alerts = () =>
  [...document.querySelectorAll('[role=alert]')].map((element) => element.textContent)
const button = () => document.querySelector<HTMLButtonElement>('button[type=submit]')!

it('validates the form and sends a describeImage command', async () => {
  await show(<DescribeImageDialog form={{ ...emptyForm, image: 'my-app:1.0' }} />)
  await type('Ports', '80, 99999')
  expect(alerts()).toEqual(['Use port numbers from 1 to 65535, like 8080, 9090.'])
  expect(button().disabled).toBe(true)
  await type('Ports', '80, 9090')
  await type('Response', 'Hello')
  expect([alerts(), button().disabled]).toEqual([[], false])
  await act(async () => button().click())
  expect(sent).toEqual([
    {
      type: 'describeImage',
      image: 'my-app:1.0',
      ports: [80, 9090],
      answers: { '/': { status: 200, text: 'Hello' } },
      startsIn: '1s',
      memory: '64Mi',
    },
  ])
})

it('validates the name of the image to build from a Dockerfile', async () => {
  const build = vi.fn()
  await show(<BuildImageDialog kind="build-image" image="My App" build={build} />)
  expect(alerts()).toEqual(['Use lowercase letters, digits and a tag, like my-app:1.0.'])
  await type('Image', 'my-app:2.0')
  await act(async () => button().click())
  expect(build).toHaveBeenCalledExactlyOnceWith('my-app:2.0')
})
