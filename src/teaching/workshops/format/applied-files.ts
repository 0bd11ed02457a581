import { isBelow, isYamlOrJson } from '#engine/import-export/app/paths'
import { joinPath } from '#engine/std/go-path'
import type { WorkingDirectory } from './working-directory'
import type { Workshop } from './workshop'

/** Returns the workshop's files that these lines pass to `kubectl apply` or `create`. */
export function appliedFiles(
  workshop: Workshop,
  lines: string,
  place?: WorkingDirectory,
): readonly string[] {
  const names = lines
    .split('\n')
    .flatMap((line) => (/ (apply|create) /.test(line) && line.match(/(?<= -f )\S+/g)) || [])
  return names.flatMap((name) => {
    const asset = workshop.assets.find(({ target }) =>
      target.endsWith(name.replace(/^(~\/|\.?\/)?/, '/')),
    )
    const path = asset?.path ?? place?.links.get(name) ?? joinPath(place?.directory ?? '', name)
    return [...workshop.files.keys()].filter(
      (one) => one === path || (isBelow(one, path) && isYamlOrJson(one)),
    )
  })
}
