def is_collection: type == "array" or type == "object";
def yq_tag: "!!" + ({object: "map", array: "seq", string: "str", boolean: "bool", "null": "null"}[type]
  // if . == floor then "int" else "float" end);
def yq_type: yq_tag;
def yq__equals($a; $b):
  if any($a, $b; is_collection) then false
  elif $a == null or $b == null then $a == $b
  elif $b | tostring | contains("*") | not then "\($a)" == "\($b)"
  else "\($a)" | test("^" + ($b | gsub("(?<c>[.+^$|(){}\\[\\]\\\\])"; "\\" + .c) | gsub("[?]"; ".") | gsub("[*]"; ".*")) + "$") end;
def yq__index(of; $key): of |
  if type == "object" then
    if "\($key)" | contains("*") then .[keys_unsorted[] | select(yq__equals(.; $key))] else .["\($key)"] end
  elif type == "array" then .[try ($key | tonumber) catch
    error("cannot index array with '\($key)' (strconv.ParseInt: parsing \"\($key)\": invalid syntax)")]
  else nulls | .[$key] end;
def yq__add($a; $b):
  if $a == null or $b == null then $a + $b
  elif $a | type == "array" then $a + ($b | toarray)
  elif any($a, $b; type == "string") and all($a, $b; is_collection | not) then "\($a)\($b)"
  else $a + $b end;
def yq_with(paths; f): paths |= first(f, .);
def yq_select(f): select(any(f; .));
def yq_length: if . == null or is_collection then length else tostring | utf8bytelength end;
def yq_keys: if is_collection then keys_unsorted
  else error("cannot get keys of \(yq_tag), keys only works for maps and arrays") end;
def yq_has($key): try has($key) catch false;
def yq_map(f): [.[]? | f];
def yq_map_values(f): yq_with(.[]?; f);
def yq_filter(f): yq_map(yq_select(f));
def yq_any_c(f): any(f);
def yq_all_c(f): all(f);
def yq_to_entries: values | to_entries;
# Adding to the emptied map keeps its origin.
def yq_with_entries(f): objects | del(.[]) + with_entries(f);
def yq_group_by(f): reduce .[] as $item ({}; .[[$item | f] | tojson] += [$item]) | [.[]];
def yq_unique_by(f): yq_group_by(f) | map(.[0]);
def yq_unique: yq_unique_by(.);
def yq_sort_keys(f): (f | objects) |= del(.[]) + (to_entries | sort_by(.key) | from_entries);
def yq_pick($keys): . as $all | $keys | map(select(in($all)) | {key: ., value: $all[.]})
  | if $all | type == "array" then map(.value) else from_entries end;
def yq_omit($keys): del(.[$keys[]]);
def yq_sub($pattern; $new): if $new | contains("$")
  then error({yq_gap: "groups in sub's replacement"}) else gsub($pattern; $new) end;
def yq_upcase: ascii_upcase;
def yq_downcase: ascii_downcase;
def yq_to_number: tonumber;
def yq_to_string: tostring;
def yq_from_json: fromjson;
def yq_di: $document;
def yq_document_index: $document;
def yq_documentIndex: $document;
def yq_filename: input_filename;
def rows($separator): if .[0] | type == "object" then (.[0] | keys_unsorted) as $keys | [$keys] + map([.[$keys[]]])
  elif .[0] | type == "array" then . else [.] end
  | map(map(tostring | if test("[\"\n\($separator)]") then [.] | @csv else . end) | join($separator)) | join("\n");
def yq__csv: rows(",");
def yq__tsv: rows("\t");
def yq__json: tojson;
def yq__base64: @base64;
def yq__base64d: @_base64d;
