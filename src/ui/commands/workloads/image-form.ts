// Validates the Describe image form. It loads with the dialog.
import { parseCommand } from '#engine/lab/commands/parse-command'
import { imageName } from '#engine/lab/commands/user-image'
import type { DescribeImageCommand, ImageForm } from './describe-image'

function commandOf(form: ImageForm): unknown {
  const { image, does, status, text, exitCode, runsFor, startsIn, memory, logs, others } = form
  const ports = form.ports.split(/[\s,]+/).filter((port) => port !== '')
  const response = { status, ...(text === '' ? {} : { text }) }
  return {
    type: 'describeImage',
    image: image.trim(),
    ...(does === 'serves'
      ? { ports: ports.map(Number), answers: { '/': response, ...others } }
      : { runsFor: runsFor.trim(), exitCode }),
    startsIn: startsIn.trim(),
    memory: memory.trim(),
    ...(logs === '' ? {} : { logs }),
  }
}

const FIELD_ERRORS: { readonly [field: string]: string } = {
  image: 'Use lowercase letters, digits and a tag, like my-app:1.0.',
  ports: 'Use port numbers from 1 to 65535, like 8080, 9090.',
  runsFor: 'Use a duration like 5s or 2m.',
  startsIn: 'Use a duration of up to 10 minutes, like 2s.',
  memory: 'Use a quantity like 64Mi or 1Gi.',
}

/** Validates an image name. Returns the error message, or undefined if the name is valid. */
export function validateImageName(image: string): string | undefined {
  return imageName(image.trim()) === undefined ? undefined : FIELD_ERRORS.image
}

/**
 * Converts the form to a `describeImage` command, or returns the invalid field and its error
 * message.
 */
export function parseImageForm(
  form: ImageForm,
): { readonly command: DescribeImageCommand } | { readonly field: string; readonly error: string } {
  const parsed = parseCommand(commandOf(form))
  if (parsed.ok) return { command: parsed.command as DescribeImageCommand }
  const [, field = 'image'] = /^describeImage\.(\w+) /.exec(parsed.error) ?? []
  return { field, error: FIELD_ERRORS[field] ?? parsed.error }
}
