# Kept by hand. `npm run api-data` merges these entries into ../protobuf.json.
# The parts of gnostic's OpenAPIv2.proto (Apache-2.0) that /openapi/v2 needs.
# src/engine/api/protobuf/messages.ts describes the notation.
openapi.v2.AdditionalPropertiesItem: schema=1:Schema* boolean=2:bool*
openapi.v2.Any: yaml=2*
openapi.v2.BodyParameter: description=1* name=2* in=3* required=4:bool* schema=5:Schema* vendor_extension=6:[]NamedAny
openapi.v2.Definitions: additional_properties=1:[]NamedSchema
openapi.v2.Document: swagger=1* info=2:Info* host=3* base_path=4* schemes=5:[]string
  consumes=6:[]string produces=7:[]string paths=8:Paths* definitions=9:Definitions*
  vendor_extension=16:[]NamedAny
openapi.v2.Info: title=1* version=2* description=3* terms_of_service=4* vendor_extension=7:[]NamedAny
openapi.v2.ItemsItem: schema=1:[]Schema
openapi.v2.NamedAny: name=1* value=2:Any*
openapi.v2.NamedPathItem: name=1* value=2:PathItem*
openapi.v2.NamedResponseValue: name=1* value=2:ResponseValue*
openapi.v2.NamedSchema: name=1* value=2:Schema*
openapi.v2.NonBodyParameter: query_parameter_sub_schema=3:QueryParameterSubSchema*
  path_parameter_sub_schema=4:PathParameterSubSchema*
openapi.v2.Operation: tags=1:[]string summary=2* description=3* operation_id=5* produces=6:[]string
  consumes=7:[]string parameters=8:[]ParametersItem responses=9:Responses* schemes=10:[]string
  deprecated=11:bool* vendor_extension=13:[]NamedAny
openapi.v2.Parameter: body_parameter=1:BodyParameter* non_body_parameter=2:NonBodyParameter*
openapi.v2.ParametersItem: parameter=1:Parameter*
openapi.v2.PathItem: _ref=1* get=2:Operation* put=3:Operation* post=4:Operation* delete=5:Operation*
  options=6:Operation* head=7:Operation* patch=8:Operation* parameters=9:[]ParametersItem
  vendor_extension=10:[]NamedAny
openapi.v2.PathParameterSubSchema: required=1:bool* in=2* description=3* name=4* type=5* format=6*
  collection_format=8* default=9:Any* maximum=10:double* exclusive_maximum=11:bool*
  minimum=12:double* exclusive_minimum=13:bool* max_length=14:int64* min_length=15:int64*
  pattern=16* max_items=17:int64* min_items=18:int64* unique_items=19:bool* enum=20:[]Any
  multiple_of=21:double* vendor_extension=22:[]NamedAny
openapi.v2.Paths: vendor_extension=1:[]NamedAny path=2:[]NamedPathItem
openapi.v2.Properties: additional_properties=1:[]NamedSchema
openapi.v2.QueryParameterSubSchema: required=1:bool* in=2* description=3* name=4*
  allow_empty_value=5:bool* type=6* format=7* collection_format=9* default=10:Any*
  maximum=11:double* exclusive_maximum=12:bool* minimum=13:double* exclusive_minimum=14:bool*
  max_length=15:int64* min_length=16:int64* pattern=17* max_items=18:int64* min_items=19:int64*
  unique_items=20:bool* enum=21:[]Any multiple_of=22:double* vendor_extension=23:[]NamedAny
openapi.v2.Response: description=1* schema=2:SchemaItem* vendor_extension=5:[]NamedAny
openapi.v2.ResponseValue: response=1:Response*
openapi.v2.Responses: response_code=1:[]NamedResponseValue vendor_extension=2:[]NamedAny
openapi.v2.Schema: _ref=1* format=2* title=3* description=4* default=5:Any* multiple_of=6:double*
  maximum=7:double* exclusive_maximum=8:bool* minimum=9:double* exclusive_minimum=10:bool*
  max_length=11:int64* min_length=12:int64* pattern=13* max_items=14:int64* min_items=15:int64*
  unique_items=16:bool* max_properties=17:int64* min_properties=18:int64* required=19:[]string
  enum=20:[]Any additional_properties=21:AdditionalPropertiesItem* type=22:TypeItem*
  items=23:ItemsItem* all_of=24:[]Schema properties=25:Properties* discriminator=26*
  read_only=27:bool* example=30:Any* vendor_extension=31:[]NamedAny
openapi.v2.SchemaItem: schema=1:Schema*
openapi.v2.TypeItem: value=1:[]string
