# Kubarium can't run this image, so this describes what its program does.
lab describeImage school/shop:1 --ports 80 --answers '{"/": {"text": "The shop is open"}}'
