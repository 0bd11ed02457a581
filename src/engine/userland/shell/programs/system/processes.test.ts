import '../../../../../testing/fixtures/all-modules'
import { expect, it } from 'vitest'
import { TestComputer } from '../../../../../testing/fixtures/computer'
import { newDirectory, newProgram } from '../../../files/node'
import { systemMounts } from '../../system-files'
import { filePrograms } from '../files'
import { shellPrograms } from '../shell'
import { textPrograms } from '../text'
import { systemPrograms } from '.'

const programs = { ...shellPrograms, ...textPrograms, ...filePrograms, ...systemPrograms }
const names = Object.keys(programs)

/** A test computer with the busybox programs in `/bin` and their GNU variants in `/gnu`. */
const computer = new TestComputer(
  {
    ...Object.fromEntries(names.map((name) => [`bin/${name}`, newProgram(name)])),
    ...Object.fromEntries(names.map((name) => [`gnu/${name}`, newProgram(`gnu/${name}`)])),
    'etc/passwd':
      'root:x:0:0::/root:/bin/sh\nann:x:1000:1000::/home/ann:/bin/sh\nno:x:9:9::/:/nologin\n',
    'etc/group': 'root:x:0:\nann:x:1000:\nstaff:x:50:ann\n',
    tmp: newDirectory({ mode: 0o1777 }),
    mnt: newDirectory(),
    'home/ann/hello': 'hello\n',
  },
  programs,
)
for (const mount of systemMounts(computer.computer)) computer.computer.files.mount(mount)

/** Runs a shell command line, and returns its standard output followed by its standard error. */
function runShell(line: string, path = '/bin'): string {
  const { stdout, stderr } = computer.run(['/bin/sh', '-c', line], { variables: { PATH: path } })
  return (stdout + stderr).trimEnd()
}

it.each([
  ['sleep 9 & ps | grep -c sleep; kill $!; wait $!; echo $?', '3\n143\nTerminated'],
  ['ps | head -1', 'PID   USER     TIME  COMMAND'],
  ['ps | grep [h]ead', ''],
  ['ps -o user,args | tail -1 | cut -c1-8', 'root'],
  ['ps -o nosuch | cat', expect.stringContaining("bad -o argument 'nosuch', supported")],
  ['sleep 9 & sleep 8 & pkill sleep; wait; pgrep sleep; echo $?', '1'],
  ['sleep 77 & pgrep -f "sleep 7" >/dev/null && pidof sleep | wc -w; kill $!', '1'],
  ['sleep 9 & killall sleep; wait $! 2>/dev/null; echo $?', '143'],
  ['sleep 9 & kill -9 $!; wait $! 2>/dev/null; echo $?', '137'],
  ['kill -0 $$ && echo there', 'there'],
  ['su ann -c "id; pwd"', 'uid=1000(ann) gid=1000(ann) groups=50(staff),1000(ann)\n/'],
  ['su - ann -c "pwd; echo $HOME; cat hello"', '/home/ann\n\nhello'],
  ['su ann -c "su -c id"', 'Password: \nsu: incorrect password'],
  ['su nobody', 'su: unknown user nobody'],
  ['su no', 'This account is currently not available.'],
  ['su ann -c "touch /etc/x"', 'touch: /etc/x: Permission denied'],
  ['su ann -c "kill 1"', "sh: can't kill pid 1: No such process"],
  ['sudo -u ann whoami', 'ann'],
  ["env A=1 sh -c 'echo $A'", '1'],
  ['nohup echo on', 'on'],
  ['timeout 1 sh -c "sleep 5; echo no"; echo $?', '143'],
  ['time sleep 2', 'real\t0m 2.00s\nuser\t0m 0.00s\nsys\t0m 0.00s'],
  ['timeout 5 watch -t -n 2 echo on | grep -c on', '3'],
  ['top -bn1 | sed -n 4p', '  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND'],
  ['dmesg', 'dmesg: klogctl: Operation not permitted'],
  [
    'free | head -1',
    '              total        used        free      shared  buff/cache   available',
  ],
  [
    'free -m | sed -n 2p',
    'Mem:           4096        1024        2304           0         768        3072',
  ],
  [
    'uptime',
    expect.stringMatching(/^ 00:\d\d:\d\d up \d+ days, .*load average: 0\.0\d, 0\.0\d, 0\.0\d$/),
  ],
  ['uname -a', expect.stringMatching(/^Linux test 6\.12\.0 #1 SMP .* x86_64 GNU\/Linux$/)],
  ['hostname', 'test'],
  ['df / | tail -1 | cut -c1-30', 'overlay              104857600'],
  ['df -h /proc | wc -l', '2'],
  [
    'mount | grep proc',
    'proc on /proc type proc (rw,nosuid,nodev,noexec,relatime)\nproc on /proc/sys type proc (ro,nosuid,nodev,noexec,relatime)',
  ],
  ['mount -t tmpfs tmpfs /mnt', 'mount: permission denied (are you root?)'],
  ['umount /proc', "umount: can't unmount /proc: Operation not permitted"],
  ['sysctl -w vm.swappiness=1', "sysctl: error setting key 'vm/swappiness': Read-only file system"],
  ['lsof | grep -c /bin/lsof', '3'],
  ['vi /tmp/x', 'vi: standard input is not a terminal'],
  ['cat /proc/self/comm', 'cat'],
  ['tr "\\0" " " < /proc/self/cmdline', expect.stringContaining('tr \\0')],
  ['echo to the log > /proc/$$/fd/1', 'to the log'],
  ['echo out > /dev/stdout; echo err > /dev/stderr', 'out\nerr'],
  ['echo x | cat /dev/stdin', 'x'],
  ['echo x > /dev/full', expect.stringContaining('No space left on device')],
  ['head -c 4 /dev/zero | od -c | head -1', '0000000  \\0  \\0  \\0  \\0'],
  ['head -c 9 /dev/urandom | wc -c', '9'],
  ['ls -l /dev/null /dev/stdin | cut -c1-10', 'crw-rw-rw-\nlrwxrwxrwx'],
  ['stat -fc %T /sys/fs/cgroup', 'cgroup2fs'],
  ['cat /sys/fs/cgroup/cpu.max', 'max 100000'],
])('busybox: %s', (line, expected) => {
  expect(runShell(line)).toEqual(expected)
})

it.each([
  ['ps | head -1', '    PID TTY          TIME CMD'],
  [
    'ps aux | head -1',
    'USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND',
  ],
  ['ps -ef | head -1', 'UID          PID    PPID  C STIME TTY          TIME CMD'],
  ['sleep 9 & ps -o comm= -p $!; kill $!', 'sleep'],
  ['sleep 9 & ps -C sleep -o args | cat; kill $!', 'COMMAND\nsleep 9'],
  ['ps -eo pid,comm --sort=-pid | head -1', '    PID COMMAND'],
  ['ps -o nosuch 2>&1 | head -1', 'error: unknown user-defined format specifier "nosuch"'],
  ['ps xyz 2>&1 | head -1', 'error: unsupported option (BSD syntax)'],
  [
    'top -bn1 | sed -n 7p',
    '    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND',
  ],
  ['top', 'top: failed tty get'],
  ['timeout 1 sleep 5; echo $?', '124'],
  [
    'free -h | head -2 | tail -1',
    'Mem:           4.0Gi       1.0Gi       2.2Gi          0B       768Mi       3.0Gi',
  ],
  ['df -h / | head -1', 'Filesystem      Size  Used Avail Use% Mounted on'],
  ['mount -t tmpfs x /mnt 2>&1 | head -1', 'mount: /mnt: permission denied.'],
  ['dmesg', 'dmesg: read kernel buffer failed: Operation not permitted'],
  ['su nobody 2>&1 | cut -c1-34', 'su: user nobody does not exist or'],
  ['dd if=/dev/zero of=/tmp/x bs=1M count=2 2>&1 | head -2', '2+0 records in\n2+0 records out'],
  ['find /proc/self/fd -name 0', '/proc/self/fd/0'],
])('GNU: %s', (line, expected) => {
  expect(runShell(line, '/gnu')).toEqual(expected)
})

it.each([
  ['mkdir t; touch t/a t/b.log; echo "*.log" > x; tar cf - -X x t | tar tf -', 't/\nt/a'],
  ['mkdir -p l/m; ln -sr /home/ann/hello l/m/h; readlink l/m/h', '../../../home/ann/hello'],
  ['touch r s; chown 5:6 r; chown --reference=r s; stat -c %u:%g s', '5:6'],
  ['echo abcde | fold -3', 'abc\nde'],
  ['printf a | xxd -b | cut -c1-18', '00000000: 01100001'],
  ['kill -STOP $$; echo on', /^on\n.*Kubarium doesn't simulate SIGSTOP, so it has no effect$/],
  ['sh -v -c true', /doesn't simulate the shell option verbose/],
])('runs %s', (line, expected) => {
  expect(runShell(`cd /tmp; ${line}`, '/gnu')).toEqual(
    typeof expected === 'string' ? expected : expect.stringMatching(expected),
  )
})
