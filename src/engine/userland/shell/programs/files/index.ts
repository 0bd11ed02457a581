import { chmod } from './chmod'
import { chgrp, chown } from './chown'
import { cp } from './cp'
import { dd } from './dd'
import { df } from './df'
import { du } from './du'
import { fallocate } from './fallocate'
import { file } from './file'
import { find } from './find/find'
import { install } from './install'
import { ln } from './ln'
import { ls } from './ls/ls'
import { mkdir, rmdir } from './mkdir'
import { mktemp } from './mktemp'
import { mount, umount } from './mount'
import { mv } from './mv'
import { basename, dirname, readlink, realpath } from './names'
import { rm, unlink } from './rm'
import { stat } from './stat'
import { tar } from './tar/tar'
import { touch } from './touch'
import { tree } from './tree'
import { truncate } from './truncate'
import { sync, whereis, which } from './which'

/** The file utilities, by the program name that a simulated binary contains. */
export const filePrograms = {
  basename,
  chgrp,
  chmod,
  chown,
  cp,
  dd,
  df,
  dirname,
  du,
  fallocate,
  file,
  find,
  install,
  ln,
  ls,
  mkdir,
  mktemp,
  mount,
  mv,
  readlink,
  realpath,
  rm,
  rmdir,
  stat,
  sync,
  tar,
  touch,
  truncate,
  umount,
  tree,
  unlink,
  whereis,
  which,
}
