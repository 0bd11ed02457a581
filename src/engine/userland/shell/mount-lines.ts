import type { Mount } from '../files/walk'

/** The file system type that `mount` and `/proc/mounts` show for a mount. A disk has `ext4`. */
export function kindOfMount({ type, source = 'overlay' }: Mount): string {
  return type ?? (source.startsWith('/') ? 'ext4' : source)
}

export function sourceOfMount({ source = 'overlay' }: Mount): string {
  return source
}

/** Formats mounts as the content of `/proc/mounts`. */
export function mountLines(mounts: readonly Mount[]): string {
  return mounts
    .filter(({ isHidden }) => !isHidden)
    .map((mount) => {
      const access = mount.readOnly ? 'ro' : 'rw'
      const options = `${access}${optionsByType[kindOfMount(mount)] ?? ''},relatime`
      return `${sourceOfMount(mount)} ${mount.at || '/'} ${kindOfMount(mount)} ${options} 0 0\n`
    })
    .join('')
}

const optionsByType: { readonly [kind: string]: string } = {
  proc: ',nosuid,nodev,noexec',
  sysfs: ',nosuid,nodev,noexec',
  cgroup2: ',nosuid,nodev,noexec',
  mqueue: ',nosuid,nodev,noexec',
}
