def _assign(paths; $value): reduce path(paths) as $path (.; setpath($path; $value));
def _modify(paths; update):
  reduce path(paths) as $path ([., []];
    . as [$whole, $gone]
    | label $done
    | ($whole | getpath($path) | update | . as $new | [($whole | setpath($path; $new)), $gone], break $done),
      [$whole, $gone + [$path]])
  | . as [$whole, $gone] | $whole | delpaths($gone);
def not: if . then false else true end;
def select(f): if f then . else empty end;
def map(f): [.[] | f];
def map_values(f): .[] |= f;
def recurse(f): def r: ., (f | r); r;
def recurse(f; keep): def r: ., (f | select(keep) | r); r;
def recurse: recurse(.[]?);
def values: select(. != null);
def nulls: select(. == null);
def booleans: select(type == "boolean");
def numbers: select(type == "number");
def strings: select(type == "string");
def arrays: select(type == "array");
def objects: select(type == "object");
def iterables: select(type | . == "array" or . == "object");
def scalars: select(type | . != "array" and . != "object");
def finites: select(isinfinite or isnan | not);
def normals: select(isnormal);
def error(value): value | error;
def add: reduce .[] as $one (null; . + $one);
def add(f): reduce f as $one (null; . + $one);
def range($end): range(0; $end);
def range($from; $end; $by):
  if $by > 0 then $from | while(. < $end; . + $by)
  elif $by < 0 then $from | while(. > $end; . + $by)
  else empty end;
def while(keep; update): def r: if keep then ., (update | r) else empty end; r;
def until(done; update): def r: if done then . else update | r end; r;
def repeat(f): def r: f, r; r;
def first(f): label $done | f | ., break $done;
def isempty(f): label $done | (f | false, break $done), true;
def last(f): reduce f as $one (null; $one);
def first: .[0];
def last: .[-1];
def nth($at): .[$at];
def nth($at; f):
  if $at < 0 then error("Out of bounds negative array index")
  else last(limit($at + 1; f)) end;
def limit($count; f):
  if $count > 0 then label $done | foreach f as $one (0; . + 1; $one, if . >= $count then break $done else empty end)
  elif $count == 0 then empty
  else f end;
def skip($count; f): foreach f as $one ($count; . - 1; if . < 0 then $one else empty end);
def any(f; test): isempty(first(f | test | select(.))) | not;
def all(f; test): isempty(first(f | test | select(not)));
def any(test): any(.[]; test);
def all(test): all(.[]; test);
def any: any(.);
def all: all(.);
def in(whole): . as $key | whole | has($key);
def inside(whole): . as $part | whole | contains($part);
def del(paths): delpaths([path(paths)]);
def paths: path(..) | select(length > 0);
def paths(test): path(.. | select(test)) | select(length > 0);
def pick(paths): . as $whole | reduce path(paths) as $path (null; setpath($path; $whole | getpath($path)));
def to_entries: [keys_unsorted[] as $key | {key: $key, value: .[$key]}];
def from_entries:
  reduce .[] as $entry ({};
    . + ($entry | {(.key // .name // .Name // .Key): (if has("value") then .value else .Value end)}));
def with_entries(f): to_entries | map(f) | from_entries;
def sort_by(f): _sort_by(map([f]));
def group_by(f): _group_by(map([f]));
def unique_by(f): [group_by(f)[] | .[0]];
def unique: unique_by(.);
def min_by(f): _min_by(map([f]));
def max_by(f): _max_by(map([f]));
def walk(f): def w: if type == "object" then map_values(w) elif type == "array" then map(w) else . end | f; w;
def env: $ENV;
def halt_error: halt_error(5);
def todate: strftime("%Y-%m-%dT%H:%M:%SZ");
def fromdateiso8601: strptime("%Y-%m-%dT%H:%M:%SZ") | mktime;
def todateiso8601: strftime("%Y-%m-%dT%H:%M:%SZ");
def fromdate: fromdateiso8601;
def date: todate;
def dateadd(unit; $by): . + $by;
def datesub(unit; $by): . - $by;
def match($pattern): match($pattern; null);
def match($pattern; $flags): _match($pattern; $flags; false) | .[];
def test($pattern): test($pattern; null);
def test($pattern; $flags): _match($pattern; $flags; true);
def capture($pattern): capture($pattern; null);
def capture($pattern; $flags): match($pattern; $flags) | _captured;
def _captured: [.captures[] | select(.name != null) | {key: .name, value: .string}] | from_entries;
def scan($pattern): scan($pattern; null);
def scan($pattern; $flags):
  match($pattern; "g" + $flags) | if (.captures | length) > 0 then [.captures[].string] else .string end;
def split($pattern; $flags): [splits($pattern; $flags)];
def splits($pattern): splits($pattern; null);
def splits($pattern; $flags):
  . as $text
  | foreach (match($pattern; "g" + $flags), null) as $found
      ({next: 0}; {next: ($found | if . then .offset + .length else null end),
                   part: $text[.next:($found | if . then .offset else null end)]}; .part);
def sub($pattern; new): sub($pattern; new; "");
def gsub($pattern; new): sub($pattern; new; "g");
def gsub($pattern; new; $flags): sub($pattern; new; $flags + "g");
def sub($pattern; new; $flags):
  . as $text
  | [_match($pattern; $flags; false)[] | {from: .offset, to: (.offset + .length), put: [_captured | new]}] as $edits
  | if $edits == [] then . else range([$edits[].put | length] | max) as $which | _edited($edits; $which) end;
def combinations:
  def go($rest): if $rest == [] then . else $rest[0][] as $one | . + [$one] | go($rest[1:]) end;
  . as $all | [] | go($all);
def combinations($count): . as $items | [range($count) | $items] | combinations;
def tostream: _events[];
def fromstream(f):
  foreach f as $event ({whole: null, isDone: false};
    (if .isDone then {whole: null, isDone: false} else . end)
    | if ($event | length) == 2
      then .whole |= setpath($event[0]; $event[1]) | .isDone = ($event[0] | length == 0)
      else .isDone = ($event[0] | length == 1) end;
    if .isDone then .whole else empty end);
def truncate_stream(stream): . as $depth | null | stream | . as $event | if ($event[0] | length) > $depth then [$event[0][$depth:]] + $event[1:] else empty end;
def inputs: def rest: (try input catch if . == "break" then empty else error end) | ., rest; rest;
def INDEX(stream; key): reduce stream as $row ({}; . + {($row | key | tostring): $row});
def INDEX(key): INDEX(.[]; key);
def IN(stream): any(stream == .; .);
def IN(source; stream): any(source == stream; .);
def debug(message): (message | debug | empty), .;
def have_literal_numbers: true;
def have_decnum: false;
def abs: if type == "number" and . < 0 then -. else . end;
def toarray: if type == "array" then . else [.] end;
