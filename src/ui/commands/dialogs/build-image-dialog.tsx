import { useState } from 'react'
import { TextField } from '../../base/fields'
import { imageNameFault } from '../describe-image'
import type { ActionDialog } from '../dialog-state'
import { AskFrame } from './ask-frame'

/** Asks for the name of the image to build from a Dockerfile. */
export function BuildImageDialog({
  image: first,
  build,
}: Extract<ActionDialog, { kind: 'build-image' }>) {
  const [image, setImage] = useState(first)
  const fault = imageNameFault(image)
  return (
    <AskFrame
      title="Build an image"
      verb="Build image"
      disabled={fault !== undefined}
      onDone={() => build(image.trim())}
    >
      <TextField
        label="Image"
        hint="name and tag"
        value={image}
        fault={fault}
        autoFocus
        onChange={setImage}
      />
      <p className="mt-3 text-[13px] text-muted">
        COPY finds your other tabs by their names. All machines get the image.
      </p>
    </AskFrame>
  )
}
